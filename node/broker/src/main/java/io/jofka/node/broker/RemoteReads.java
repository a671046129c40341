package io.jofka.node.broker;

import io.jofka.node.common.Retention;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.LogSlice;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the part of a log that is in the object store. No call blocks. A future is already complete if its data is
 * cached or has just failed to load, so a caller may drop it and ask again later: loads are shared, and never cancelled.
 * A future fails if the store is unreachable, or an object is missing or damaged. Thread-safe.
 */
public interface RemoteReads {
    /**
     * Verified whole batches, starting with the one that contains the offset. If there is none from there on, the slice
     * is empty and its next offset is {@code remoteEnd}. Callers may lower {@code remoteEnd} to limit a read or search.
     * A batch that starts below it is included, because a local log can start inside a batch.
     *
     * @param offset at least the pointer's {@code logStart}, and below its {@code remoteEnd}
     * @param atLeastOne whether the first batch may be larger than {@code maxBytes}
     */
    CompletableFuture<Batches> read(RemoteLog log, long offset, int maxBytes, boolean atLeastOne);

    /** The first record from {@code logStart} on with at least this timestamp. */
    CompletableFuture<Optional<TimestampedOffset>> findByTimestamp(RemoteLog log, long timestampMs);

    /** The first record with the largest timestamp from {@code logStart} on. */
    CompletableFuture<Optional<TimestampedOffset>> maxTimestamp(RemoteLog log);

    /**
     * The log start that these limits would leave if they applied only to the objects.
     *
     * @param pendingBytes the size of the log after them
     */
    CompletableFuture<Long> firstRetained(RemoteLog log, Retention limits, long nowMs, long pendingBytes);

    /** The first offset of each leader epoch that has remote records. */
    CompletableFuture<NavigableMap<Integer, Long>> epochs(RemoteLog log);

    /** The producer state at {@code remoteEnd}; empty if no object ends there. */
    CompletableFuture<Optional<StateSnapshot>> producers(RemoteLog log);

    /** @param slice on the heap; it need not be closed */
    record Batches(LogSlice slice, List<AbortedTransaction> aborted) {}
}
