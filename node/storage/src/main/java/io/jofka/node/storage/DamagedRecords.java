package io.jofka.node.storage;

import io.jofka.node.common.TopicPartition;
import java.io.Serial;

/** A read met damaged bytes. The rest of the log stays readable and writable. */
public final class DamagedRecords extends StorageFailure {
    @Serial
    private static final long serialVersionUID = 1L;

    private final transient DamagedRange range;

    public DamagedRecords(TopicPartition partition, DamagedRange range) {
        super(
                Scope.PARTITION,
                "log " + partition + " is damaged at " + range.offsets() + " in " + range.file() + ": "
                        + range.cause());
        this.range = range;
    }

    public DamagedRange range() {
        return range;
    }
}
