package io.jofka.node.queues.machine;

import java.util.List;

/**
 * The configuration of a queue.
 *
 * @param maxLocks of one partition
 * @param backoffMs the delay after each failed delivery; the last one repeats
 * @param deadLetterTopic empty if there is none
 * @param holdDeadMs how long retention keeps a dead record; negative for ever
 * @param holdFinishedMs how long it keeps a finished record; negative for the retention time of its topic
 */
public record QueueSettings(
        boolean readCommitted,
        int lockMs,
        int maxDeliveries,
        int maxLocks,
        List<Long> backoffMs,
        boolean honorsDueTimes,
        boolean keepsDead,
        boolean orderedByKey,
        boolean paused,
        String deadLetterTopic,
        int sessionMs,
        long holdDeadMs,
        long holdFinishedMs,
        Limits limits) {
    /** Across all workers; 0 stands for no limit. */
    public record Limits(int concurrency, int rate, int periodMs) {
        int burst() {
            return Math.max(1, rate / 5);
        }

        /** The time for one token. After a whole burst, the first delivery beyond the limit comes just after the end of the period. */
        double tokenMs() {
            return (periodMs + 1.0) / (rate - burst() + 1);
        }
    }

    /** Whether records that were scanned with other settings need not be scanned again. */
    boolean scansLike(QueueSettings other) {
        return readCommitted == other.readCommitted
                && honorsDueTimes == other.honorsDueTimes
                && orderedByKey == other.orderedByKey;
    }

    /** Holds end only with a minute. So the one that follows the topic's retention is a minute shorter, and never outlasts it. */
    long holdFinishedMs(long retentionMs) {
        return holdFinishedMs < 0 ? Math.max(0, retentionMs - JobOutcomes.MINUTE_MS) : holdFinishedMs;
    }

    /** The back-off, and up to a tenth more, so that records that failed together do not return together. */
    long delayMs(int deliveries, long seed) {
        long base = backoffMs.isEmpty() ? 0 : backoffMs.get(Math.clamp(deliveries - 1, 0, backoffMs.size() - 1));
        return base + Math.floorMod(seed, base / 10 + 1);
    }
}
