package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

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
        wake(_ -> true);
    }

    /** Wakes and removes the waiters that the change concerns. */
    void offsetsChanged(PartitionOffsets before, PartitionOffsets after) {
        boolean onlyCommitted = after.logEndOffset() == before.logEndOffset()
                && after.logStartOffset() == before.logStartOffset()
                && after.leaderEpoch() == before.leaderEpoch();
        wake(waiter -> !onlyCommitted || waiter.awaitsCommits());
    }

    private void wake(Predicate<FetchWaiter> concerned) {
        if (waiting.isEmpty()) {
            return;
        }
        List<FetchWaiter> woken;
        synchronized (this) {
            woken = waiting.stream().filter(concerned).toList();
            woken.forEach(this::remove);
        }
        woken.forEach(FetchWaiter::wake);
    }
}
