package io.jofka.node.queues.machine;

import io.jofka.node.common.TimeText;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the endpoint of a push by its responses. Each record has its own attempts, so failures delay no other record. After an
 * outage, probes find out whether the records that back off would succeed now. Times are wall times.
 */
final class EndpointHealth {
    /** Failures in a row after which a push is failing, or its endpoint counts as down. */
    private static final int MANY_FAILURES = 10;

    private static final long MIN_PROBE_MS = 5_000;
    private static final long MAX_PROBE_MS = 300_000;
    private static final long MAX_OUTAGE_BACKOFF_MS = 3_600_000;
    private static final long FIRST_THROTTLE_MS = 1_000;
    private static final long MAX_THROTTLE_MS = 60_000;

    private final QueueState queue;
    private final ThrottleLimit throttles = new ThrottleLimit();
    private PushStatus.Builder status = PushStatus.newBuilder();
    private long lastRetryMs;

    /** The record of the last probe, with the time for which it was waiting. */
    private Range probe = Range.getDefaultInstance();

    /** Where ending the back-offs continues. */
    private @Nullable InFlightRange nextBackoff;

    EndpointHealth(QueueState queue) {
        this.queue = queue;
    }

    void replay(PushStatus stored) {
        status = stored.toBuilder();
    }

    PushStatus stored() {
        return status.build();
    }

    PushStatus describe(long nowMs) {
        return status.clone()
                .setProbing(status.getOutages() >= MANY_FAILURES)
                .setFailing(status.getFailures() >= MANY_FAILURES || isGone())
                .setThrottledUntilMs(status.getThrottledUntilMs() > nowMs ? status.getThrottledUntilMs() : 0)
                .setStopped(
                        status.getDisabled()
                                ? "The push is disabled, because no request has succeeded since "
                                        + TimeText.of(status.getFailingSinceMs())
                                        + ". Retention no longer waits for the queue. Continue with 'jofka queue resume'. "
                                        + status.getLastError()
                                : "")
                .build();
    }

    private boolean isGone() {
        return Responses.isGone(status.getLastStatus()) && queue.settings().paused();
    }

    boolean isDisabled() {
        return status.getDisabled();
    }

    /** Whether the push may get records. */
    boolean isOpen(long nowMs) {
        return !status.getDisabled() && status.getThrottledUntilMs() <= nowMs;
    }

    /** New and waiting records take turns while requests fail, since either kind may be the cause. */
    boolean prefersNew() {
        return status.getFailures() % 2 == 1;
    }

    void endThrottling() {
        queue.isSummaryDirty |= status.getThrottledUntilMs() > 0;
        status.clearThrottledUntilMs();
    }

    /** Setting or resuming a push gives it another try. That costs no attempts, so it can be repeated at every deploy. */
    void define(PushTarget push, boolean hasNewUrl, long nowMs) {
        if (push.getRevision() != status.getRevision()) {
            status = push.getUrl().isEmpty() ? PushStatus.newBuilder() : status;
            boolean hasFailed = status.getFailures() > 0;
            status.setRevision(push.getRevision())
                    .setFailingSinceMs(hasNewUrl && hasFailed ? nowMs : status.getFailingSinceMs())
                    .setHasBacklog(status.getHasBacklog() || hasFailed)
                    .setLastStatus(isGone() ? status.getLastStatus() : 0)
                    .clearDisabled()
                    .clearThrottledUntilMs();
            queue.isSummaryDirty = true;
            lastRetryMs = 0;
            tick(nowMs);
        }
    }

    /** Notes the request of an acknowledgement, and returns that with the delay that the endpoint needs. */
    Ack judge(Ack ack, long nowMs) {
        Attempt attempt = ack.getAttempt();
        lastRetryMs = attempt.getIsRetry() ? nowMs : lastRetryMs;
        if (attempt.getError().isEmpty()) {
            succeeded(attempt, nowMs);
            return ack;
        }
        boolean wasThrottled = status.getThrottledUntilMs() > nowMs;
        // a retry that fails at an endpoint that works shows that its record is the cause
        boolean hasBacklog = status.getHasBacklog() && !(attempt.getIsRetry() && status.getFailures() == 0);
        // the requests that were running together count once
        status.setFailures(status.getFailures() + (wasThrottled ? 0 : 1))
                .setFailingSinceMs(status.getFailingSinceMs() == 0 ? nowMs : status.getFailingSinceMs())
                .setLastError(attempt.getError())
                .setLastStatus(attempt.getStatus());
        queue.isSummaryDirty = true;
        disableIfOverdue(nowMs);
        if (Responses.asksToSlowDown(attempt)) {
            return throttled(ack, nowMs);
        } else if (Responses.isGone(attempt.getStatus())) {
            return ack;
        }
        status.setOutages(Responses.rejectsRecord(attempt.getStatus()) ? 0 : status.getOutages() + 1)
                .setHasBacklog(hasBacklog || status.getOutages() >= MANY_FAILURES);
        if (ack.getPartition().equals(probe.getPartition())
                && ack.getFirst() == probe.getFirst()
                && probe.getTimeMs() > nowMs) {
            return ack.toBuilder()
                    .setDurationMs(probe.getTimeMs() - nowMs)
                    .setKeepsBackoff(false)
                    .build();
        }
        // the longer an outage lasts, the longer a record waits, so that even a short back-off leaves it attempts
        boolean isDown = status.getOutages() >= MANY_FAILURES && Responses.isServerFailure(attempt.getStatus());
        long outageMs = isDown ? Math.min(ageMs(nowMs), MAX_OUTAGE_BACKOFF_MS) : 0;
        return ack.toBuilder()
                .setDurationMs(Math.max(ack.getDurationMs(), outageMs))
                .build();
    }

    private void succeeded(Attempt attempt, long nowMs) {
        throttles.accepted(attempt.getRecord());
        queue.isSummaryDirty |= status.getFailures() > 0
                || nowMs / JobOutcomes.MINUTE_MS != status.getLastSuccessMs() / JobOutcomes.MINUTE_MS;
        if (status.getHasBacklog() && attempt.getIsRetry()) {
            status.clearHasBacklog();
            queue.isSummaryDirty = true;
            nextBackoff = queue.open.delays.isEmpty()
                    ? null
                    : queue.open.delays.first().copy();
        }
        status.setLastSuccessMs(nowMs)
                .clearFailures()
                .clearOutages()
                .clearFailingSinceMs()
                .clearLastStatus()
                .clearDisabled()
                .clearThrottleMs();
    }

    /** Without {@code Retry-After}, the pause doubles until a request succeeds. */
    private Ack throttled(Ack ack, long nowMs) {
        long leftMs = Math.max(0, status.getThrottledUntilMs() - nowMs);
        if (leftMs == 0) {
            status.setThrottleMs(Math.clamp(2 * status.getThrottleMs(), FIRST_THROTTLE_MS, MAX_THROTTLE_MS));
        }
        long askedMs = ack.getAttempt().getRetryAfterMs();
        long pauseMs = askedMs > 0 || leftMs > 0 ? Math.max(leftMs, askedMs) : status.getThrottleMs();
        status.setThrottledUntilMs(nowMs + pauseMs);
        boolean counts = throttles.countsAsAttempt(ack.getAttempt().getRecord(), nowMs);
        return ack.toBuilder()
                .setAction(counts ? Ack.Action.RELEASE : Ack.Action.GIVE_BACK)
                // others go first, in case this record is the cause
                .setDurationMs(pauseMs + FIRST_THROTTLE_MS)
                .setKeepsBackoff(counts)
                .build();
    }

    private long ageMs(long nowMs) {
        return status.getFailingSinceMs() == 0 ? 0 : nowMs - status.getFailingSinceMs();
    }

    private void disableIfOverdue(long nowMs) {
        long limitMs = queue.defined().definition().getPush().getDisableAfterMs();
        if (limitMs > 0 && ageMs(nowMs) >= limitMs && !status.getDisabled()) {
            status.setDisabled(true);
            queue.isSummaryDirty = true;
        }
    }

    /** An outage lasts only while the push tries to send something, or its endpoint is gone. Probes after an outage. */
    void tick(long nowMs) {
        if (isGone()) {
            disableIfOverdue(nowMs);
        } else if (ageMs(nowMs) > 0 && !status.getDisabled() && !isSending()) {
            status.clearFailingSinceMs();
            queue.isSummaryDirty = true;
        }
        long intervalMs = Math.clamp(ageMs(nowMs) / 10, MIN_PROBE_MS, MAX_PROBE_MS);
        if (status.getHasBacklog()
                && isOpen(nowMs)
                && !queue.settings().paused()
                && nowMs - lastRetryMs >= intervalMs) {
            lastRetryMs = nowMs;
            // they take turns, since one of them may be the cause
            retries()
                    .filter(run -> run.timeMs > probe.getTimeMs())
                    .findFirst()
                    .or(() -> retries().findFirst())
                    .ifPresent(waiting -> {
                        InFlightRange run = queue.open.splitOut(waiting, waiting.first, waiting.first);
                        probe = run.range();
                        // a probe costs no attempt
                        queue.open.change(run, () -> run.deliveries = Math.max(0, run.deliveries - 1));
                        makeReady(run, nowMs);
                    });
        }
    }

    private boolean isSending() {
        return !queue.settings().paused()
                && (queue.open.count(State.READY) + queue.open.count(State.LOCKED) > 0
                        || retries().findAny().isPresent());
    }

    /** The jobs that back off after a failure. */
    private Stream<InFlightRange> retries() {
        return queue.open.delays.stream().filter(run -> !run.reason.isEmpty());
    }

    /** Ends some more back-offs. Returns whether others are left. */
    boolean advance(long nowMs) {
        if (nextBackoff != null) {
            List<InFlightRange> step = queue.open.delays.tail(nextBackoff).stream()
                    .limit(QueueMachine.MAX_STEP_RUNS + 1L)
                    .toList();
            nextBackoff =
                    step.size() > QueueMachine.MAX_STEP_RUNS ? step.getLast().copy() : null;
            step.stream().filter(run -> !run.reason.isEmpty()).forEach(run -> makeReady(run, nowMs));
        }
        return nextBackoff != null;
    }

    private void makeReady(InFlightRange run, long nowMs) {
        queue.open.change(run, () -> {
            run.state = State.READY;
            run.timeMs = nowMs;
        });
    }
}
