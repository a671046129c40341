package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.OutcomeBlock;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.RestoreOpen;
import io.jofka.node.queues.proto.SaveOpen;
import io.jofka.node.queues.proto.State;
import java.util.List;
import java.util.stream.LongStream;

/** Saves and restores the open records and the outcomes of a queue, a page at a time. */
record OpenPages(QueueState queue) {
    private static final int PAGE_BYTES = 64 << 10;

    /** The most that a range takes in a page besides its outcome. */
    private static final int RANGE_BYTES = 16;

    private static final int MAX_REASON = 4_096;

    /** A locked record is saved as if its worker had given it back. */
    Outcome<Reply.Builder> save(SaveOpen request) {
        return queue.require(request.getFrom().getPartition()).map(partition -> save(partition, request));
    }

    private Reply.Builder save(PartitionState partition, SaveOpen request) {
        long before = Math.min(request.getBefore(), partition.position);
        Reply.Builder reply = Reply.newBuilder().setPosition(before);
        long from = request.getFrom().getOffset();
        List<OutcomeRange> outcomes = firstOutcomes(partition, from, before);
        long end = outcomes.isEmpty() ? before : outcomes.getLast().end();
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
        long pageEnd = end;
        if (from < end) {
            reply.getPageBuilder()
                    .setOutcomes(OutcomeRange.encode(outcomes.stream()
                            .map(range -> range.clip(0, pageEnd))
                            .filter(range -> !range.isEmpty())
                            .toList()));
        }
        return end < before ? reply.setNext(Ids.offset(partition.id, end)) : reply;
    }

    private List<OutcomeRange> firstOutcomes(PartitionState partition, long from, long before) {
        long[] bytes = {0};
        return queue.outcomes
                .between(partition, from, before)
                .takeWhile(range -> (bytes[0] += RANGE_BYTES + range.outcome().getSerializedSize()) < PAGE_BYTES / 2)
                .toList();
    }

    /** Records that are open already stay as they are, so the request can be repeated. */
    Outcome<Reply.Builder> restore(RestoreOpen request) {
        return queue.require(request.getPartition()).flatMap(partition -> restore(partition, request.getPage()));
    }

    private Outcome<Reply.Builder> restore(PartitionState partition, OpenPage page) {
        if (!(queue.settings().paused() || queue.defined().isOnStandby()) || !queue.hasCapacity()) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED, queue.hasCapacity() ? "The queue must be paused." : queue.whyFull());
        } else if (page.getSerializedSize() > 2 * PAGE_BYTES
                || !isValid(page.getOutcomes(), partition.position)
                || !page.getRunsList().stream().allMatch(run -> isValid(run, partition.position))
                || !queue.earlier.restore(partition, page)) {
            return Outcome.rejected(
                    Fault.INVALID_BODY, "The page is damaged, or the queue was not reset to the offset of its cut.");
        }
        OutcomeRange.decode(page.getOutcomes())
                .forEach(range -> queue.outcomes.set(partition, range.first(), range.end(), range.outcome()));
        for (OpenRun saved : page.getRunsList()) {
            InFlightRange run = InFlightRange.of(partition, saved);
            if (!OpenRecords.conflicts(run)) {
                queue.open.add(run);
                queue.restored(partition, run.count);
            }
        }
        return new Outcome.Ok<>(Reply.newBuilder());
    }

    private static boolean isValid(OutcomeBlock block, long position) {
        return block.getIndexesCount() == block.getLengthsCount()
                && block.getIndexesList().stream().allMatch(index -> index >= 0 && index < block.getOutcomesCount())
                && OutcomeRange.decode(block).stream()
                        .allMatch(range -> range.first() >= 0
                                && !range.isEmpty()
                                && range.end() <= position
                                && !range.is(JobOutcome.Kind.UNRECOGNIZED)
                                && range.outcome().getReason().length() <= MAX_REASON
                                && LongStream.of(
                                                range.outcome().getMinute(),
                                                range.outcome().getLatestMinute())
                                        .allMatch(minute -> minute >= 0 && minute <= Integer.MAX_VALUE));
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
}
