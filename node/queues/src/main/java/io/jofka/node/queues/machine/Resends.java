package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TimeText;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Opens finished records again. It changes neither the position nor any open record. */
record Resends(QueueState queue, Resend request) {
    Outcome<Reply.Builder> apply() {
        List<InFlightRange> runs = new ArrayList<>();
        for (Range range : request.getRangesList()) {
            PartitionState partition = queue.partitions.get(Ids.of(range.getPartition()));
            if (partition == null) {
                return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
            }
            Optional<String> unknown = whatIsForgotten(partition, range.getFirst());
            if (unknown.isPresent()) {
                return Outcome.rejected(Fault.POLICY_VIOLATION, unknown.get());
            }
            finished(partition, range).forEach(run -> append(runs, run));
        }
        for (long boundMs : List.of(request.getSinceMs(), request.getBeforeMs())) {
            long minute = boundMs / FinishedRecords.MINUTE_MS;
            if (boundMs % FinishedRecords.MINUTE_MS != 0
                    && runs.stream()
                            .flatMap(run -> queue.finished.minutes.between(run.partition, run.first, run.end()))
                            .anyMatch(range -> range.label() == minute)) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION,
                        "The queue knows only the minute in which a record has finished, and the period splits a minute with such records. Use "
                                + TimeText.of(minute * FinishedRecords.MINUTE_MS)
                                + " or the next whole minute instead of " + TimeText.of(boundMs) + ".");
            }
        }
        if (!runs.isEmpty() && !queue.hasCapacityFor(request.getPlannedRuns() + runs.size())) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED,
                    "So many records do not fit into the queue's limit of open records. Redrive them in shorter periods.");
        }
        if (!request.getDryRun()) {
            runs.forEach(run -> open(queue, run));
        }
        return new Outcome.Ok<>(Reply.newBuilder()
                .setIncomplete(request.hasLogStart() && lacksDeletedRecords())
                .setRuns(runs.size())
                .setRecords(runs.stream().mapToLong(run -> run.count).sum()));
    }

    private boolean lacksDeletedRecords() {
        PartitionState partition =
                queue.partitions.get(Ids.of(request.getLogStart().getPartition()));
        if (partition == null) {
            return false;
        }
        long sinceMinute = Math.max(1, request.getSinceMs() / FinishedRecords.MINUTE_MS);
        long kept = request.getLogStart().getOffset();
        if (request.getCompacted()) {
            kept = Math.max(kept, queue.finished.heldFrom(partition, partition.holdFinishedMs, request.getTimeMs()));
        }
        return queue.finished.lastMinuteBefore(partition, kept) >= sinceMinute
                // a restore keeps no minutes
                || (kept > 0 && partition.timesStart > sinceMinute && !queue.finished.hasMinuteAt(partition, kept - 1));
    }

    private Optional<String> whatIsForgotten(PartitionState partition, long offset) {
        if (request.hasSinceMs() && request.getSinceMs() < partition.timesStart * FinishedRecords.MINUTE_MS) {
            return Optional.of(
                    "The queue knows when its records have finished only since "
                            + TimeText.of(partition.timesStart * FinishedRecords.MINUTE_MS)
                            + ". Select earlier ones by their key, or with dueSince (--due-since) by the time for which they were scheduled, which misses jobs that were hurried, retried or late.");
        }
        boolean needsCause = !request.getCausesList().containsAll(List.of(Ending.Cause.DONE, Ending.Cause.CANCELLED));
        return needsCause && offset < partition.removalsStart
                ? Optional.of(
                        "The queue no longer knows which records of partition " + partition.id.partition()
                                + " were cancelled before offset " + partition.removalsStart
                                + ". Select later ones with dueSince (--due-since), or reset it with includeCancelled (--include-cancelled).")
                : Optional.empty();
    }

    private List<InFlightRange> finished(PartitionState partition, Range range) {
        long first = range.getFirst();
        int count = Math.clamp(partition.position - first, 0, range.getCount());
        BitSet open = new BitSet();
        OpenRecords.between(partition, first, first + count - 1)
                .forEach(run ->
                        open.set(Math.clamp(run.first - first, 0, count), Math.clamp(run.end() - first, 0, count)));
        long[] causes = queue.finished.causes.get(partition, first, count);
        long[] minutes = queue.finished.minutes.get(partition, first, count);
        List<InFlightRange> runs = new ArrayList<>();
        for (int i = open.nextClearBit(0); i < count; i = open.nextClearBit(i + 1)) {
            boolean isInPeriod = !request.hasSinceMs()
                    || (minutes[i] >= request.getSinceMs() / FinishedRecords.MINUTE_MS
                            && minutes[i] * FinishedRecords.MINUTE_MS < request.getBeforeMs());
            if (isInPeriod && request.getCausesValueList().contains((int) causes[i])) {
                append(
                        runs,
                        reopened(
                                partition,
                                range,
                                first + i,
                                causes[i] == Ending.Cause.DONE_VALUE,
                                request.getTimeMs()));
            }
        }
        return runs;
    }

    /** A record that was done becomes a repeat. Any other becomes an ordinary job again, with its due time. */
    static InFlightRange reopened(PartitionState partition, Range scanned, long offset, boolean wasDone, long nowMs) {
        InFlightRange run = new InFlightRange(partition, offset, scanned.getKeyHash());
        run.state = wasDone ? State.READY : scanned.getState();
        run.timeMs = run.state == State.DELAYED ? scanned.getTimeMs() : nowMs;
        run.resentMs = nowMs;
        run.isRepeat = wasDone;
        run.count = 1;
        run.bytes = scanned.getBytes() / scanned.getCount();
        return run;
    }

    static void open(QueueState queue, InFlightRange run) {
        if (!run.isRepeat) {

            queue.finished.setCause(run.partition, run.first, run.end(), Ending.Cause.DONE);
        }
        queue.open.add(run);
    }

    private static void append(List<InFlightRange> runs, InFlightRange next) {
        InFlightRange last = runs.isEmpty() ? null : runs.getLast();
        if (last != null
                && last.state == State.READY
                && next.state == State.READY
                && last.bytes < Acquisition.MAX_MERGED_BYTES
                && Acquisition.continues(last, next)) {
            last.count += next.count;
            last.bytes += next.bytes;
        } else {
            runs.add(next);
        }
    }
}
