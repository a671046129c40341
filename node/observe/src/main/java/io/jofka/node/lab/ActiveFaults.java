package io.jofka.node.lab;

import io.jofka.node.common.Clock;
import io.jofka.node.common.RandomSource;
import io.jofka.node.lab.InjectedFault.Kind;
import io.jofka.node.lab.InjectedFault.Scope;
import io.jofka.node.peer.MessageFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The active faults of this node. Each ends when its time is over, whichever nodes are still running. They are kept in
 * memory only: a restarted node has none. Thread-safe; while there are none, a check costs one read.
 */
final class ActiveFaults implements MessageFaults {
    private final Clock clock;
    private final RandomSource random;
    private final int maxFaults;
    private volatile List<Active> all = List.of();

    /** @param endNanos in terms of {@link Clock#nanos} */
    record Active(InjectedFault fault, long endNanos) {}

    ActiveFaults(Clock clock, RandomSource random, int maxFaults) {
        this.clock = clock;
        this.random = random;
        this.maxFaults = maxFaults;
    }

    /** Starts all faults; returns false and starts none if there would be too many. */
    synchronized boolean begin(List<InjectedFault> faults, long ttlMs) {
        long end = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(ttlMs);
        List<Active> next = new ArrayList<>(all);
        for (InjectedFault fault : faults) {
            next.removeIf(active -> fault.replaces(active.fault()));
            next.add(new Active(fault, end));
        }
        if (next.size() > maxFaults) {
            return false;
        }
        all = List.copyOf(next);
        return true;
    }

    /** Ends the matching faults and returns them. */
    List<InjectedFault> end(Scope scope) {
        return remove(active -> scope.matches(active.fault()));
    }

    /** Removes expired faults and returns them. */
    List<InjectedFault> sweep() {
        long now = clock.nanos();
        return all.isEmpty() ? List.of() : remove(active -> active.endNanos() - now <= 0);
    }

    private synchronized List<InjectedFault> remove(Predicate<Active> over) {
        List<InjectedFault> gone = all.stream().filter(over).map(Active::fault).toList();
        all = all.stream().filter(over.negate()).toList();
        return gone;
    }

    /** In the order in which they started. */
    List<Active> active() {
        long now = clock.nanos();
        return all.stream().filter(active -> active.endNanos() - now > 0).toList();
    }

    long leftMs(Active active) {
        return Math.max(1, TimeUnit.NANOSECONDS.toMillis(active.endNanos() - clock.nanos()));
    }

    @Override
    public int delayOrLoss(int from, int to) {
        if (all.isEmpty()) {
            return 0;
        }
        int delayMs = 0;
        for (Active active : active()) {
            InjectedFault fault = active.fault();
            if (fault.kind() == Kind.ISOLATE && (fault.node() == from || fault.node() == to)) {
                return LOST;
            }
            if (fault.kind() == Kind.LINK && fault.node() == from && fault.to() == to) {
                if (random.nextInt(100) < fault.lossPercent()) {
                    return LOST;
                }
                delayMs += fault.delayMs();
            }
        }
        return delayMs;
    }

    /** Current extra time for each write to disk. */
    int diskDelayMs() {
        return all.isEmpty()
                ? 0
                : active().stream()
                        .filter(active -> active.fault().kind() == Kind.SLOW_DISK)
                        .mapToInt(active -> active.fault().delayMs())
                        .sum();
    }
}
