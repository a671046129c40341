package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Seek;
import java.util.List;
import java.util.Objects;

/** Moves the positions of a queue. */
record Resets(QueueState queue, Seek request, long nowMs) {
    Outcome<Reply.Builder> apply() {
        if (!queue.members.all().isEmpty() || !queue.open.locks.isEmpty()) {
            return Outcome.rejected(
                    Fault.NON_EMPTY_GROUP,
                    "The queue has members or locked records. Pause it, stop its share consumers, and wait for the running jobs.");
        }
        if (!request.getOffsetsList().stream()
                .allMatch(to -> queue.partitions.containsKey(Ids.of(to.getPartition())))) {
            return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
        }
        if (!request.getKeepsJobs() && request.getOffsetsList().stream().anyMatch(this::reachesCancelled)) {
            return Outcome.rejected(
                    Fault.POLICY_VIOLATION,
                    "The reset would deliver cancelled records. Use 'jofka queue reset', which leaves them out, or add includeCancelled.");
        }
        List<Seek.To> targets = request.getOffsetsList().stream()
                .filter(to -> !request.getOnlyBack() || distance(to) <= 0)
                .toList();
        if (targets.size() < request.getOffsetsCount() && targets.stream().allMatch(to -> distance(to) == 0)) {
            return Outcome.rejected(
                    Fault.POLICY_VIOLATION,
                    "There is nothing to replay: the queue has not reached that time yet. To skip its earlier records, reset it to offsets or to latest.");
        }
        Reply.Builder reply = Reply.newBuilder();
        targets.forEach(to -> apply(to, reply));
        if (!request.getDryRun()) {
            queue.open.dropFreeSlots();
        }
        return new Outcome.Ok<>(reply);
    }

    private void apply(Seek.To to, Reply.Builder reply) {
        PartitionState partition = partition(to);
        long offset = to.getStart().getOffset();
        boolean stays =
                request.getKeepsJobs() && distance(to) <= 0 && (!partition.open.isEmpty() || reachesCancelled(to));
        (stays ? reply.addKeptBuilder() : reply.addMovedBuilder())
                .setPartition(partition.message)
                .setOffset(partition.position);
        if (request.getDryRun()) {
            return;
        }
        for (InFlightRange run : OpenRecords.between(partition, 0, offset - 1)) {
            long end = Math.min(offset, run.end());
            reply.setRemoved(reply.getRemoved() + (stays && !run.isRepeat ? 0 : end - run.first));
            if (run.isRepeat) {
                queue.open.remove(queue.open.splitOut(run, 0, offset - 1));
            } else if (!stays) {
                queue.finished.add(partition, run.first, end, Ending.Cause.SKIPPED, nowMs);
            }
        }
        // also if it stays, in case the log has lost the position
        queue.markDirty(partition);
        if (stays) {
            return;
        }
        long before = partition.position;
        queue.seek(partition, to.getStart());
        if (request.getRestores()) {
            queue.finished.setCause(partition, 0, offset, Ending.Cause.DONE);
            queue.finished.forgetMinutesUntil(partition, nowMs / FinishedRecords.MINUTE_MS);
        } else if (offset > before) {
            queue.finished.add(partition, before, offset, Ending.Cause.SKIPPED, nowMs);
        }
    }

    private boolean reachesCancelled(Seek.To to) {
        return !request.getIncludesCancelled()
                && queue.finished.hasCancelled(partition(to), to.getStart().getOffset());
    }

    /** Negative for a move backwards. */
    private long distance(Seek.To to) {
        return to.getStart().getOffset() - partition(to).position;
    }

    private PartitionState partition(Seek.To to) {
        return Objects.requireNonNull(queue.partitions.get(Ids.of(to.getPartition())));
    }
}
