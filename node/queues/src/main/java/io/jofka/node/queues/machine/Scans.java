package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.PartitionScan;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanPosition;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.queues.proto.State;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Keeps the partitions of a queue supplied with spans, and follows retention and truncation of their logs. */
final class Scans {
    private static final int MAX_RECORDS_AHEAD = 10_000;
    private static final int MAX_WINDOW = 2_048;
    private static final int MIN_WINDOW = 64;

    /** Of all partitions of a queue, unless it has very many. */
    private static final int MAX_SPANS = 20_000;

    private Scans() {}

    /**
     * Returns the next scan, if one is needed.
     *
     * @param checksAll whether to ask for the offsets of partitions that have enough spans, too
     */
    static Optional<Scan> next(QueueState queue, boolean checksAll, LongSupplier numbers) {
        Scan.Builder scan = null;
        for (PartitionState partition : queue.roundRobin) {
            boolean needsMore =
                    partition.spans.size() <= partition.window / 2 && partition.spanRecords < MAX_RECORDS_AHEAD;
            if (partition.scanNumber != 0 || !(needsMore || checksAll)) {
                continue;
            }
            scan = scan == null ? Scan.newBuilder().setWaitMs(QueueMachine.TICK_MS) : scan;
            partition.scanNumber = numbers.getAsLong();
            scan.setWaitMs(partition.wasScanned ? scan.getWaitMs() : 0)
                    .addPositions(ScanPosition.newBuilder()
                            .setPartition(partition.message)
                            .setOffset(partition.scanOffset)
                            .setLastEpoch(partition.scanEpoch)
                            .setMaxSpans(needsMore ? partition.window - partition.spans.size() : 0)
                            .setNumber(partition.scanNumber));
        }
        QueueSettings settings = queue.settings();
        return Optional.ofNullable(scan)
                .map(needed -> needed.setReadCommitted(settings.readCommitted())
                        .setDelays(settings.honorsDueTimes())
                        .setKeys(settings.orderedByKey())
                        .build());
    }

    static void apply(QueueState queue, PartitionScan result, long nowMs) {
        PartitionState partition = queue.find(result.getPartition());
        if (partition == null || partition.scanNumber != result.getNumber()) {
            return;
        }
        partition.scanNumber = 0;
        partition.wasScanned = true;
        partition.problem = result.getProblem();
        if (!partition.problem.isEmpty()) {
            return;
        }
        partition.end = result.getEnd();
        partition.skipped = result.getSkipped();
        if (result.getDiverged()) {
            truncate(queue, partition, result, nowMs);
            return;
        }
        if (result.getSpansCount() >= partition.window / 2 && partition.position > 0) {
            int limit = Math.clamp(MAX_SPANS / queue.partitions.size(), MIN_WINDOW, MAX_WINDOW);
            partition.window = Math.min(2 * partition.window, limit);
        }
        for (Span span : result.getSpansList()) {
            partition.spans.addLast(span);
            partition.spanRecords += span.getCount();
        }
        partition.scanOffset = result.getNext();
        partition.scanEpoch = result.getLastEpoch();
        expire(queue, partition, result, nowMs);
        if (partition.isRestored) {
            partition.isRestored = false;
            queue.restored(partition, partition.backlog());
        }
        if (partition.spans.isEmpty() && partition.position < partition.scanOffset) {
            partition.position = partition.scanOffset;
            partition.epoch = partition.scanEpoch;
            queue.markDirty(partition);
        }
    }

    /** Locked records can still be accepted, and dying ones still get their copy. */
    private static void expire(QueueState queue, PartitionState partition, PartitionScan result, long nowMs) {
        long logStart = result.getLogStart();
        if (logStart != partition.logStart) {
            partition.logStart = logStart;
            queue.outcomes.deleteBefore(partition, logStart);
            queue.markDirty(partition);
        }
        for (InFlightRange run : OpenRecords.between(partition, 0, logStart - 1)) {
            if (run.state != State.LOCKED && run.state != State.DYING) {
                new Acknowledgements(queue, nowMs).expire(queue.open.splitOut(run, 0, logStart - 1));
            }
        }
        if (partition.position < logStart) {
            queue.outcomes.set(
                    partition,
                    partition.position,
                    logStart,
                    QueueState.outcome(JobOutcome.Kind.EXPIRED, nowMs).build());
        }
        while (!partition.spans.isEmpty() && partition.firstOf(partition.spans.getFirst()) < logStart) {
            Span span = partition.spans.getFirst();
            int count = (int) Math.min(partition.remainingIn(span), logStart - partition.firstOf(span));
            partition.expired += partition.take(count).count;

            queue.markDirty(partition);
        }
        if (partition.scanOffset < logStart) {
            partition.expired += logStart - partition.scanOffset - result.getSkippedBeforeStart();
            partition.scanOffset = logStart;

            partition.scanEpoch = -1;
        }
    }

    /** After an unclean election, offsets are used again, and the records that get them must not be skipped. */
    private static void truncate(QueueState queue, PartitionState partition, PartitionScan result, long nowMs) {
        if (result.getNext() <= partition.position) {
            for (InFlightRange run : OpenRecords.between(partition, result.getNext(), Long.MAX_VALUE)) {
                new Acknowledgements(queue, nowMs).expire(queue.open.splitOut(run, result.getNext(), Long.MAX_VALUE));
            }
            partition.position = result.getNext();
            partition.epoch = result.getLastEpoch();
            queue.forgetFromPosition(partition);
            queue.markDirty(partition);
        }
        partition.scanAgain();
    }
}
