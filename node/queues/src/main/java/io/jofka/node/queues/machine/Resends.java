package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Opens finished records again. It changes neither the position nor any open record. */
record Resends(QueueState queue, Resend request) {
    Outcome<Reply.Builder> apply() {
        List<InFlightRange> runs = new ArrayList<>();
        for (Range range : request.getRangesList()) {
            PartitionState partition = queue.partitions.get(Ids.of(range.getPartition()));
            if (partition == null) {
                return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
            }
            if (range.getFirst() < partition.removalsStart
                    && !request.getIncludesList().contains(Ending.Cause.CANCELLED)) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION,
                        "The queue no longer knows which records of partition " + partition.id.partition()
                                + " were cancelled before offset " + partition.removalsStart
                                + ". Select later ones, or add includeCancelled (--include-cancelled).");
            }
            finished(partition, range).forEach(run -> append(runs, run));
        }
        if (!runs.isEmpty() && !queue.hasCapacityFor(request.getPlannedRuns() + runs.size())) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED,
                    "So many records do not fit into the queue's limit of open records. Redrive them in parts, with dueSince and dueBefore.");
        }
        if (!request.getDryRun()) {
            runs.forEach(queue.open::add);
        }
        return new Outcome.Ok<>(Reply.newBuilder()
                .setRuns(runs.size())
                .setRecords(runs.stream().mapToLong(run -> run.count).sum()));
    }

    private List<InFlightRange> finished(PartitionState partition, Range range) {
        long first = range.getFirst();
        int count = Math.clamp(partition.position - first, 0, range.getCount());
        BitSet excluded = new BitSet();
        BitSet removed = new BitSet();
        OpenRecords.between(partition, first, first + count - 1)
                .forEach(run ->
                        excluded.set(Math.clamp(run.first - first, 0, count), Math.clamp(run.end() - first, 0, count)));
        RemovedRecords.between(partition, first, first + count)
                .forEach(removal -> (request.getIncludesList().contains(removal.cause()) ? removed : excluded)
                        .set((int) (removal.first() - first), (int) (removal.end() - first)));
        List<InFlightRange> runs = new ArrayList<>();
        for (int i = excluded.nextClearBit(0); i < count; i = excluded.nextClearBit(i + 1)) {
            InFlightRange run = new InFlightRange(partition, first + i, range.getKeyHash());
            // a record that has never run keeps its due time
            run.state = removed.get(i) ? range.getState() : State.READY;
            run.timeMs = run.state == State.DELAYED ? range.getTimeMs() : request.getTimeMs();
            run.resentMs = request.getTimeMs();
            run.count = 1;
            run.bytes = range.getBytes() / range.getCount();
            append(runs, run);
        }
        return runs;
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
