package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.LabelledRanges;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.RestoreOpen;
import io.jofka.node.queues.proto.SaveOpen;
import io.jofka.node.queues.proto.State;
import java.util.List;

/** Saves and restores the open records of a queue, a page at a time. */
record OpenPages(QueueState queue) {
    private static final int PAGE_BYTES = 64 << 10;
    private static final int PAGE_REMOVALS = 2_000;
    private static final int MAX_REASON = 4_096;

    /** A locked record is saved as if its worker had given it back. */
    Outcome<Reply.Builder> save(SaveOpen request) {
        PartitionState partition = queue.partitions.get(Ids.of(request.getFrom().getPartition()));
        if (partition == null) {
            return unknownPartition();
        }
        long before = Math.min(request.getBefore(), partition.position);
        Reply.Builder reply = Reply.newBuilder().setPosition(before);
        if (partition.removalsStart > 0) {
            reply.getPageBuilder().setRemovalsStart(Math.min(before, partition.removalsStart));
        }
        long from = request.getFrom().getOffset();
        long end = queue.finished
                .causes
                .between(partition, from, before)
                .skip(PAGE_REMOVALS)
                .findFirst()
                .map(LabelledRange::first)
                .orElse(before);
        int bytes = 0;
        for (InFlightRange run : partition.from(from)) {
            long first = Math.max(run.first, from);
            if (first >= end || bytes >= PAGE_BYTES) {
                end = Math.min(first, end);
                break;
            }
            Range.Builder range = run.stored().getRange().toBuilder()
                    .clearPartition()
                    .setFirst(first)
                    .setCount((int) (Math.min(end, run.end()) - first));
            if (run.state == State.LOCKED) {
                range.setState(State.READY).setDeliveries(Math.max(0, run.deliveries - 1));
            }
            OpenRun saved =
                    OpenRun.newBuilder().setRange(range).setKeyHash(run.keyHash).build();
            bytes += saved.getSerializedSize();
            reply.getPageBuilder().addRuns(saved);
        }
        List<LabelledRange> removals =
                queue.finished.causes.between(partition, from, end).toList();
        if (!removals.isEmpty()) {
            reply.getPageBuilder().setRemoved(LabelledRange.encode(removals));
        }
        return new Outcome.Ok<>(end < before ? reply.setNext(Ids.offset(partition.id, end)) : reply);
    }

    /** Records that are open already stay as they are, so the request can be repeated. */
    Outcome<Reply.Builder> restore(RestoreOpen request) {
        PartitionState partition = queue.partitions.get(Ids.of(request.getPartition()));
        List<OpenRun> runs = request.getPage().getRunsList();
        if (partition == null) {
            return unknownPartition();
        } else if (!queue.settings().paused() || !queue.hasCapacity()) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED, queue.hasCapacity() ? "The queue must be paused." : queue.whyFull());
        } else if (request.getPage().getSerializedSize() > 2 * PAGE_BYTES
                || !isValid(request.getPage().getRemoved(), partition.position)
                || !runs.stream().allMatch(run -> isValid(run, partition.position))) {
            return Outcome.rejected(
                    Fault.INVALID_BODY, "The page is damaged, or the queue was not reset to the offset of its cut.");
        }
        queue.finished.forgetCausesBefore(partition, request.getPage().getRemovalsStart());
        LabelledRange.decode(request.getPage().getRemoved())
                .forEach(removal -> queue.finished.setCause(
                        partition, removal.first(), removal.end(), Ending.Cause.forNumber((int) removal.label())));
        for (OpenRun saved : runs) {
            InFlightRange run = InFlightRange.of(partition, saved);
            if (!OpenRecords.conflicts(run)) {
                queue.open.add(run);
            }
        }
        return new Outcome.Ok<>(Reply.newBuilder());
    }

    private static boolean isValid(LabelledRanges ranges, long position) {
        return ranges.getLengthsCount() == ranges.getGapsCount()
                && ranges.getLabelsCount() == ranges.getGapsCount()
                && LabelledRange.decode(ranges).stream()
                        .allMatch(removal -> removal.first() >= 0
                                && removal.end() <= position
                                && removal.label() > 0
                                && removal.label() <= Ending.Cause.SKIPPED_VALUE);
    }

    private static boolean isValid(OpenRun run, long position) {
        Range range = run.getRange();
        return range.getFirst() >= 0
                && range.getCount() > 0
                && range.getFirst() <= position - range.getCount()
                && (run.getKeyHash() == 0 || range.getCount() == 1)
                && run.getLockId() == 0
                && range.getState() != State.LOCKED
                && range.getState() != State.UNRECOGNIZED
                && range.getDeliveries() >= 0
                && range.getBytes() >= 0
                && range.getTimeMs() >= -1
                && range.getReason().length() <= MAX_REASON;
    }

    private static Outcome<Reply.Builder> unknownPartition() {
        return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "The partition is not one of the queue.");
    }
}
