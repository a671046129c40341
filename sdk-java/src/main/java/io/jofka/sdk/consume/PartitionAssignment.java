package io.jofka.sdk.consume;

import io.jofka.api.model.FetchPosition;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Supplies the partitions of a consumer and commits its offsets. For one thread, except for commits. */
public sealed interface PartitionAssignment permits GroupAssignment, ManualAssignment {
    /** Updates the assignment. Every poll calls this before it reads. Returns whether records may be returned. */
    boolean prepare();

    /** Whether a poll should go on after its time, because the assignment is about to be known. */
    default boolean isJoining() {
        return false;
    }

    /** Until when a poll that ends at {@code endNanos} may wait for records before it calls {@link #prepare} again. */
    default long waitUntil(long endNanos) {
        return endNanos;
    }

    /** Commits the offset of the next record to read in each partition. Thread-safe. */
    void commit(List<FetchPosition> offsets);

    /**
     * Commits offsets as part of a transaction.
     *
     * @param transaction takes the body of the request, without a cursor
     */
    void commit(List<FetchPosition> offsets, Consumer<Map<String, Object>> transaction);

    /** Releases the partitions. */
    void close();
}
