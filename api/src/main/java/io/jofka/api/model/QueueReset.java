package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a queue continues.
 *
 * @param to for all partitions: {@code earliest}, {@code latest} or a time in RFC 3339
 * @param offsets for single partitions instead
 * @param includeCancelled whether it may go back to cancelled records, which are then delivered
 * @param removeEarlier whether going back to an offset also removes the delayed, released and dead records before it
 */
public record QueueReset(
        @Nullable String to,
        @Nullable List<RecordAddress> offsets,
        @Nullable Boolean includeCancelled,
        @Nullable Boolean removeEarlier) {
    public QueueReset(@Nullable String to, @Nullable List<RecordAddress> offsets, @Nullable Boolean includeCancelled) {
        this(to, offsets, includeCancelled, null);
    }

    public QueueReset(@Nullable String to, @Nullable List<RecordAddress> offsets) {
        this(to, offsets, null);
    }
}
