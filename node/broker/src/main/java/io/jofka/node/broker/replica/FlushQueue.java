package io.jofka.node.broker.replica;

import io.jofka.node.storage.Log;
import java.util.concurrent.CompletableFuture;

/** Flushes the logs of a directory on a few platform threads, since each flush blocks its thread. Thread-safe. */
@FunctionalInterface
public interface FlushQueue {
    /**
     * Calls {@link Log#flush} soon. The future completes with the offset below which all records survive a power
     * failure, or fails with a {@code StorageFailure}. A partition requests one flush at a time.
     */
    CompletableFuture<Long> flushSoon(Log log);
}
