package io.jofka.node.queues.push;

import io.jofka.node.common.Clock;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.PushStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Judges an endpoint by its responses. After many failures in a row, single requests probe it, so that a backlog keeps its attempts. Thread-safe. */
final class EndpointHealth {
    private static final int FAILURES_BEFORE_PROBING = 10;
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long NEW_FIRST_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_THROTTLE_MS = 1_000;
    private static final long MAX_THROTTLE_MS = 60_000;

    private final Clock clock;
    private final PushStatus.Builder status = PushStatus.newBuilder();
    /** Newest first. */
    private final Deque<Attempt> attempts = new ArrayDeque<>();

    /** Consecutive failures. A rejected record resets the count, since it shows that the endpoint works. */
    private int outages;

    private int probes;
    private int throttles;
    private long revision;
    private long nextRequestNanos;
    private long throttleMs;
    private long throttleEndNanos;
    private long responseNanos;
    private boolean hasResponded;
    private boolean isSilent;

    /** @param earlier the attempts of the push that this one replaces */
    EndpointHealth(Clock clock, List<Attempt> earlier) {
        this.clock = clock;
        this.nextRequestNanos = clock.nanos();
        this.throttleEndNanos = nextRequestNanos;
        attempts.addAll(earlier);
    }

    synchronized void record(Attempt attempt, int maxAttempts) {
        attempts.addFirst(attempt);
        while (attempts.size() > maxAttempts) {
            attempts.removeLast();
        }
        isSilent = attempt.getStatus() == 0;
        hasResponded = !isSilent;
        responseNanos = clock.nanos();
        if (attempt.getError().isEmpty()) {
            status.setFailures(0).setLastSuccessMs(clock.wallMs());
            outages = 0;
            throttleMs = 0;
        } else {
            status.setFailures(status.getFailures() + 1).setLastError(attempt.getError());
        }
    }

    synchronized void failed(boolean isOutage) {
        outages = isOutage ? outages + 1 : 0;
        nextRequestNanos = outages == FAILURES_BEFORE_PROBING ? clock.nanos() + PROBE_NANOS : nextRequestNanos;
    }

    /** Returns how long no request is sent. Without {@code Retry-After}, the pause doubles until a request succeeds. */
    synchronized long throttle(long retryAfterMs) {
        long leftMs = throttledMs();
        if (leftMs == 0) {
            throttles++;
            throttleMs = Math.clamp(2 * throttleMs, FIRST_THROTTLE_MS, MAX_THROTTLE_MS);
        }
        long pauseMs = Math.max(leftMs, (retryAfterMs > 0 || leftMs > 0) ? retryAfterMs : throttleMs);
        throttleEndNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
        // the requests that were running together count once
        status.setFailures(Math.max(0, status.getFailures() - (leftMs > 0 ? 1 : 0)));
        return pauseMs;
    }

    /** Setting the push again ends a pause. */
    synchronized void pushWasSet(long at) {
        throttleEndNanos = at == revision ? throttleEndNanos : clock.nanos();
        revision = at;
    }

    synchronized long throttledMs() {
        return Math.max(0, Math.ceilDiv(throttleEndNanos - clock.nanos(), 1_000_000));
    }

    /** How long to wait before the next request. */
    synchronized long pauseMs() {
        return Math.max(
                throttledMs(), isProbing() ? TimeUnit.NANOSECONDS.toMillis(nextRequestNanos - clock.nanos()) : 0);
    }

    synchronized boolean isProbing() {
        return outages >= FAILURES_BEFORE_PROBING;
    }

    synchronized void probed() {
        probes++;
        nextRequestNanos = clock.nanos() + PROBE_NANOS;
    }

    /** Probes, and the first requests after a pause, take new and waiting records in turn, since either kind may be the cause of the failures. */
    synchronized boolean prefersNew() {
        return isProbing()
                ? probes % 2 == 0
                : (throttles % 2 == 1 && clock.nanos() - throttleEndNanos < NEW_FIRST_NANOS);
    }

    synchronized boolean hasRespondedWithin(int ms) {
        return hasResponded && clock.nanos() - responseNanos < TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** Whether its last request has ended without a response. */
    synchronized boolean isSilent() {
        return isSilent;
    }

    /** @param why empty if requests may be sent */
    synchronized void stopped(String why) {
        status.setStopped(why);
    }

    synchronized PushStatus status() {
        long leftMs = throttledMs();
        return status.clone()
                .setProbing(isProbing())
                .setFailing(status.getFailures() >= FAILURES_BEFORE_PROBING)
                .setThrottledUntilMs(leftMs > 0 ? clock.wallMs() + leftMs : 0)
                .addAllAttempts(attempts)
                .build();
    }
}
