package io.jofka.node.broker.replica;

import io.jofka.node.broker.RemoteReads;
import io.jofka.node.common.Retention;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lookups wait for the store, which the only thread cannot do. They time out at once instead, and are repeated. */
record NonBlockingLookups(RemoteReads reads) implements RemoteReads {
    @Override
    public CompletableFuture<RemoteReads.Batches> read(RemoteLog log, long offset, int maxBytes, boolean atLeastOne) {
        return reads.read(log, offset, maxBytes, atLeastOne);
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> findByTimestamp(RemoteLog log, long timestampMs) {
        return now(reads.findByTimestamp(log, timestampMs));
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> maxTimestamp(RemoteLog log) {
        return now(reads.maxTimestamp(log));
    }

    @Override
    public CompletableFuture<Long> firstRetained(RemoteLog log, Retention limits, long nowMs, long pendingBytes) {
        return now(reads.firstRetained(log, limits, nowMs, pendingBytes));
    }

    @Override
    public CompletableFuture<NavigableMap<Integer, Long>> epochs(RemoteLog log) {
        return now(reads.epochs(log));
    }

    @Override
    public CompletableFuture<Optional<StateSnapshot>> producers(RemoteLog log) {
        return reads.producers(log);
    }

    private static <T> CompletableFuture<T> now(CompletableFuture<T> result) {
        return result.isDone() ? result : CompletableFuture.failedFuture(new IOException("Still loading"));
    }
}
