package io.jofka.node.queues.machine;

import io.jofka.node.shard.ClockReading;

/**
 * A token bucket for the deliveries of a queue, which exceed the limit in no period. Tokens return only after their locks are committed, so
 * that a slow commit ends in no larger burst.
 */
final class RateLimit {
    /** If a token takes longer, a new coordinator needs the time of the last delivery: restarts would otherwise stop the queue. */
    private static final int SLOW_TOKEN_MS = 1_000;

    private QueueSettings.Limits limits = new QueueSettings.Limits(0, 0, 1);
    /** A new queue, and a new limit, start with the whole burst. */
    private double tokens = Double.MAX_VALUE;

    private long refilledMs = Long.MIN_VALUE;
    private int uncommitted;
    private int unreported;

    /** The last coordinator may just have used all tokens. */
    void startEmpty() {
        tokens = 0;
    }

    /** Whether the queue has to store the time of each delivery. */
    boolean isSlow() {
        return limits.rate() > 0 && (long) limits.tokenMs() > SLOW_TOKEN_MS + 1;
    }

    /** @param lastDeliveryMs the stored time, by the wall clock; 0 if there is none */
    void refill(QueueSettings.Limits current, ClockReading now, long lastDeliveryMs) {
        limits = current;
        if (limits.rate() == 0) {
            tokens = Double.MAX_VALUE;
        } else if (refilledMs != Long.MIN_VALUE || tokens > 0) {
            add(refilledMs == Long.MIN_VALUE ? 0 : now.ms() - refilledMs);
        } else if (isSlow()) {
            add(Math.clamp(now.wallMs() - lastDeliveryMs, 0, (long) Math.ceil(limits.tokenMs())));
            tokens = Math.min(1, tokens);
        }
        refilledMs = now.ms();
    }

    private void add(long elapsedMs) {
        double more = elapsedMs / limits.tokenMs();
        tokens = Math.max(0, Math.min(limits.burst() - uncommitted, tokens + more));
    }

    int available() {
        return limits.rate() == 0 ? Integer.MAX_VALUE : (int) tokens;
    }

    void take(int records) {
        if (limits.rate() > 0) {
            tokens -= records;
            uncommitted += records;
            unreported += records;
        }
    }

    /** The records that were taken since the last call. */
    int report() {
        int records = unreported;
        unreported = 0;
        return records;
    }

    void confirm(int records) {
        uncommitted -= records;
    }

    /** When the next token arrives, if only time is missing for it. */
    long nextTokenMs() {
        return available() > 0 || uncommitted >= limits.burst()
                ? Long.MAX_VALUE
                : refilledMs + Math.max(1, (long) Math.ceil((1 - tokens) * limits.tokenMs()));
    }
}
