package io.jofka.node.broker.replica;

import java.util.HashSet;
import java.util.Set;

/** The fetches that wait for one partition. Thread-safe; allocates no set while none waits. */
final class FetchWaiters {
    private volatile Set<FetchWaiter> waiting = Set.of();

    /** Registers a waiter. To miss no change: register first, then check again, then wait. */
    synchronized void add(FetchWaiter waiter) {
        Set<FetchWaiter> set = waiting.isEmpty() ? HashSet.newHashSet(2) : waiting;
        set.add(waiter);
        waiting = set;
    }

    synchronized void remove(FetchWaiter waiter) {
        if (!waiting.isEmpty()) {
            waiting.remove(waiter);
            if (waiting.isEmpty()) {
                waiting = Set.of();
            }
        }
    }

    /** Wakes and removes all waiters. */
    void wakeAll() {
        if (waiting.isEmpty()) {
            return;
        }
        Set<FetchWaiter> woken;
        synchronized (this) {
            woken = waiting;
            waiting = Set.of();
        }
        woken.forEach(FetchWaiter::wake);
    }
}
