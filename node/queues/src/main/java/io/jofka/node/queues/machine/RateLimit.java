package io.jofka.node.queues.machine;

/** A token bucket for the deliveries of a queue. Tokens return only after their locks are committed, so that a slow commit ends in no larger burst. */
final class RateLimit {
    private QueueSettings.Limits limits = new QueueSettings.Limits(0, 0, 1);
    private double tokens = 1;
    private long refilledMs = Long.MIN_VALUE;
    private int uncommitted;
    private int unreported;

    /** The last coordinator may just have used all tokens. */
    void startEmpty() {
        tokens = 0;
    }

    /** @param nowMs monotonic */
    void refill(QueueSettings.Limits current, long nowMs) {
        limits = current;
        if (limits.rate() > 0 && refilledMs != Long.MIN_VALUE) {
            add((double) (nowMs - refilledMs) * limits.rate() / limits.periodMs());
        }
        refilledMs = nowMs;
    }

    private void add(double more) {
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
                : refilledMs + Math.max(1, (long) Math.ceil((1 - tokens) * limits.periodMs() / limits.rate()));
    }
}
