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

/** Fails the remote reads of a node that has no object store. */
final class MissingStore implements RemoteReads {
    static final String WHY = "The topic is tiered, but this node has no object store. Set jofka.tier.url.";

    @Override
    public CompletableFuture<Batches> read(RemoteLog log, long offset, int maxBytes, boolean atLeastOne) {
        return failed();
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> findByTimestamp(RemoteLog log, long timestampMs) {
        return failed();
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> maxTimestamp(RemoteLog log) {
        return failed();
    }

    @Override
    public CompletableFuture<Long> firstRetained(RemoteLog log, Retention limits, long nowMs, long pendingBytes) {
        return failed();
    }

    @Override
    public CompletableFuture<NavigableMap<Integer, Long>> epochs(RemoteLog log) {
        return failed();
    }

    @Override
    public CompletableFuture<Optional<StateSnapshot>> producers(RemoteLog log) {
        return failed();
    }

    private static <T> CompletableFuture<T> failed() {
        return CompletableFuture.failedFuture(new IOException(WHY));
    }
}
