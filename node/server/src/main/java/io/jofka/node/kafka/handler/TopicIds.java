package io.jofka.node.kafka.handler;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts ids between Kafka's {@link Uuid} and {@link UUID}. */
public final class TopicIds {
    private TopicIds() {}

    public static UUID of(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static Uuid of(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
