package io.jofka.node.queues.push;

import io.jofka.node.common.Clock;
import io.jofka.node.queues.proto.Attempt;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The last requests of a push on this node. Thread-safe. */
final class RecentRequests {
    private final Clock clock;

    /** Newest first. */
    private final Deque<Attempt> attempts = new ArrayDeque<>();

    private long endNanos;
    private int lastStatus = -1;

    /** @param earlier the attempts of the push that this one replaces */
    RecentRequests(Clock clock, List<Attempt> earlier) {
        this.clock = clock;
        attempts.addAll(earlier);
    }

    synchronized void add(Attempt attempt, int maxAttempts) {
        attempts.addFirst(attempt);
        while (attempts.size() > maxAttempts) {
            attempts.removeLast();
        }
        lastStatus = attempt.getStatus();
        endNanos = clock.nanos();
    }

    synchronized List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    synchronized boolean hasRespondedWithin(int ms) {
        return lastStatus > 0 && clock.nanos() - endNanos < TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** Whether the last one has ended without a response. */
    synchronized boolean isSilent() {
        return lastStatus == 0;
    }
}
