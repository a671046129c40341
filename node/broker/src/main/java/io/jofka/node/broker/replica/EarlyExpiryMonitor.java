package io.jofka.node.broker.replica;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.SegmentInfo;
import io.jofka.node.storage.LogConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Detects records that retention deletes in the first pass after they were written. Their timestamps are older than the
 * topic's retention time: old data was copied in, or timestamps were sent in seconds instead of milliseconds. Used by
 * one thread.
 */
final class EarlyExpiryMonitor {
    private static final long REPORT_NANOS = TimeUnit.HOURS.toNanos(1);

    private final BrokerContext context;
    private final long passMs;
    private final LongAdder records;
    private final Map<UUID, Long> reported = new HashMap<>();
    private Map<TopicPartition, Long> ends = new HashMap<>();
    private Map<TopicPartition, Long> endsBefore = Map.of();

    /**
     * @param passMs interval between retention passes
     * @param records counts the records deleted early
     */
    EarlyExpiryMonitor(BrokerContext context, long passMs, LongAdder records) {
        this.records = records;
        this.context = context;
        this.passMs = passMs;
    }

    void beginPass() {
        endsBefore = ends;
        ends = new HashMap<>();
    }

    /** Applies retention to a log that this node leads, and reports records deleted in their first pass. */
    void apply(LeaderReplica leader, Log log, long nowMs, long highWatermark) {
        TopicPartition partition = leader.partition();
        long known = endsBefore.getOrDefault(partition, leader.inherited().end());
        boolean expired = hasExpired(log, leader.settings().log(), nowMs, known);
        long before = Math.max(known, log.logStartOffset());
        log.applyRetention(nowMs, context.retentionBound(partition, log, highWatermark));
        // what was not committed yet could not be deleted: its first pass is the next one
        ends.put(partition, Math.min(log.logEndOffset(), highWatermark));
        if (expired && log.logStartOffset() > before) {
            records.add(log.logStartOffset() - before);
            report(partition.topicId());
        }
    }

    /** Whether records after the offset have expired by their timestamps, although they were written recently. */
    private boolean hasExpired(Log log, LogConfig config, long nowMs, long offset) {
        if (!config.delete() || config.retentionMs() < 2 * passMs || log.logEndOffset() == offset) {
            return false;
        }
        for (SegmentInfo segment : log.segments()) {
            if (segment.endOffset() > offset
                    && segment.maxTimestampMs() >= 0
                    && nowMs - segment.maxTimestampMs() > config.retentionMs()) {
                return true;
            }
        }
        return false;
    }

    private void report(UUID topicId) {
        long now = context.clock().nanos();
        Long last = reported.get(topicId);
        if (last == null || now - last >= REPORT_NANOS) {
            reported.values().removeIf(told -> now - told >= REPORT_NANOS);
            reported.put(topicId, now);
            context.reportEarlyExpiry(topicId);
        }
    }
}
