package io.jofka.node.records.kafka;

import io.jofka.node.broker.FetchService.Isolation;
import java.util.Optional;

/** The isolation levels of Fetch and ListOffsets. */
final class IsolationLevels {
    private IsolationLevels() {}

    /** Empty for an unknown level, which must not be served as the weakest one. */
    static Optional<Isolation> of(byte level) {
        return switch (level) {
            case 0 -> Optional.of(Isolation.READ_UNCOMMITTED);
            case 1 -> Optional.of(Isolation.READ_COMMITTED);
            default -> Optional.empty();
        };
    }
}
