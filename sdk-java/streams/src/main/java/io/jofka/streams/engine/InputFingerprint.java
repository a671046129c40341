package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a task remembers of the records that it has processed in a partition, so that it can tell a topic that was
 * restored from one that was created again.
 *
 * @param newestMs their largest timestamp; {@link Long#MAX_VALUE} if it is not known
 * @param lastHash of the last one; 0 if it is not known
 * @param lastOffset of the last one
 * @param topicId of the topic that the position refers to; null if it is not known
 */
public record InputFingerprint(
        long newestMs,
        int lastHash,
        long lastOffset,
        @Nullable UUID topicId) {
    /** Whether the record cannot be one of them. */
    public boolean isBefore(ConsumerRecord<?, ?> record) {
        return record.timestampMs() > newestMs;
    }

    /** Whether the record, which has the offset of the last one, is known to be another. */
    public boolean differsFrom(ConsumerRecord<byte[], byte[]> record) {
        return lastHash != 0 && lastHash != hash(record);
    }

    static int hash(ConsumerRecord<byte[], byte[]> record) {
        return (31 * (31 * Long.hashCode(record.timestampMs()) + Arrays.hashCode(record.key()))
                        + Arrays.hashCode(record.value()))
                | 1;
    }
}
