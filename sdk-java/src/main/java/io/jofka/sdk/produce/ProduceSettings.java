package io.jofka.sdk.produce;

import io.jofka.api.batch.Compression;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Settings for sending records.
 *
 * @param acks {@code all}, {@code 1} or {@code 0}
 * @param idempotent whether batches carry sequence numbers, so that a retry is not stored twice
 * @param level compression level; -1 for the codec's default
 * @param batchBytes maximum size of a batch before compression
 * @param linger minimum time between two batches of a partition, unless one is full
 * @param bufferBytes maximum size of all unacknowledged records
 * @param maxBlock how long a record waits for room in the buffer
 * @param deliveryTimeout an unacknowledged record fails after this time
 * @param requestTimeout timeout of one request
 * @param inFlight maximum number of concurrent requests
 * @param transaction null if there is none
 */
public record ProduceSettings(
        String acks,
        boolean idempotent,
        Compression compression,
        int level,
        int batchBytes,
        Duration linger,
        long bufferBytes,
        Duration maxBlock,
        Duration deliveryTimeout,
        Duration requestTimeout,
        int inFlight,
        @Nullable TransactionIdentity transaction) {
    /** Settings without a transaction. */
    public ProduceSettings(
            String acks,
            boolean idempotent,
            Compression compression,
            int level,
            int batchBytes,
            Duration linger,
            long bufferBytes,
            Duration maxBlock,
            Duration deliveryTimeout,
            Duration requestTimeout,
            int inFlight) {
        this(
                acks,
                idempotent,
                compression,
                level,
                batchBytes,
                linger,
                bufferBytes,
                maxBlock,
                deliveryTimeout,
                requestTimeout,
                inFlight,
                null);
    }

    /** The same settings for the batches of a transaction. */
    public ProduceSettings withTransaction(TransactionIdentity open) {
        return new ProduceSettings(
                "all",
                true,
                compression,
                level,
                batchBytes,
                linger,
                bufferBytes,
                maxBlock,
                deliveryTimeout,
                requestTimeout,
                inFlight,
                open);
    }
}
