package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A record in the log of a shard.
 *
 * @param value null for a tombstone
 */
public record QueueRecord(StoredKey key, @Nullable StoredValue value) {
    /** @param content null for a tombstone */
    static <M> QueueRecord of(
            StoredKey.Builder key, @Nullable M content, BiFunction<StoredValue.Builder, M, StoredValue.Builder> field) {
        return new QueueRecord(
                key.build(),
                content == null
                        ? null
                        : field.apply(StoredValue.newBuilder(), content).build());
    }

    static StoredKey.Builder keyOf(long queue) {
        return StoredKey.newBuilder().setQueue(queue);
    }
}
