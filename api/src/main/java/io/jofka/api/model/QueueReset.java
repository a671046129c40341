package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a queue continues.
 *
 * @param to for all partitions: {@code earliest}, {@code latest} or a time in RFC 3339
 * @param offsets for single partitions instead
 * @param includeCancelled whether it may go back to cancelled records, which are then delivered
 */
public record QueueReset(
        @Nullable String to,
        @Nullable List<RecordAddress> offsets,
        @Nullable Boolean includeCancelled) {
    public QueueReset(@Nullable String to, @Nullable List<RecordAddress> offsets) {
        this(to, offsets, null);
    }
}
