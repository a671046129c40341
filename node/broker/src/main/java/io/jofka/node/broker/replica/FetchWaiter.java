package io.jofka.node.broker.replica;

import io.jofka.node.common.DeferredWork;
import io.jofka.node.common.Timeouts;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** A thread that waits until any of several partitions changes. Single use; woken at most once. */
final class FetchWaiter {
    private final Thread thread = Thread.currentThread();
    private final boolean awaitsCommits;
    private volatile boolean woken;

    FetchWaiter() {
        this(true);
    }

    /** @param awaitsCommits false for a follower that has no use for a new high watermark without new records */
    FetchWaiter(boolean awaitsCommits) {
        this.awaitsCommits = awaitsCommits;
    }

    boolean awaitsCommits() {
        return awaitsCommits;
    }

    void wake() {
        if (!woken) {
            woken = true;
            DeferredWork.submit(() -> LockSupport.unpark(thread));
        }
    }

    /** Waits until woken, interrupted or timed out. Called by the thread that created this object. */
    void await(long nanos) {
        if (woken || nanos <= 0) {
            return;
        }
        // setting a timeout may wait for a lock, which uses up the permit of an earlier wake: check again afterwards
        Future<?> timeout = Timeouts.after(nanos, this::wake);
        while (!woken && !Thread.currentThread().isInterrupted()) {
            LockSupport.park(this);
        }
        timeout.cancel(false);
    }
}
