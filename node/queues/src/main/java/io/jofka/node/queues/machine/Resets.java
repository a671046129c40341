package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.proto.Start;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Moves the positions of a queue. */
record Resets(QueueState queue, Seek request, long nowMs) {
    /** Skips the jobs that it passes, and replies with the number of the open ones among them. */
    Outcome<Reply.Builder> seek() {
        Reply.Builder reply = Reply.newBuilder();
        return move(reply, (partition, start) -> {
            long before = partition.position;
            reply.addEarlierPositions(before);
            for (InFlightRange run : OpenRecords.between(partition, 0, start.getOffset() - 1)) {
                InFlightRange passed = queue.open.splitOut(run, 0, start.getOffset() - 1);
                reply.setRecords(reply.getRecords() + passed.count);
                JobCommands.purge(queue, passed, JobOutcome.Kind.SKIPPED, nowMs);
            }
            queue.seek(partition, start);
            queue.outcomes.set(
                    partition,
                    before,
                    start.getOffset(),
                    QueueState.outcome(JobOutcome.Kind.SKIPPED, nowMs).build());
        });
    }

    Outcome<Reply.Builder> restore() {
        return move(Reply.newBuilder(), (partition, start) -> {
            queue.seek(partition, start);
            partition.isRestored = true;
            queue.outcomes.set(
                    partition,
                    0,
                    start.getOffset(),
                    OutcomeRange.vague(JobOutcome.Kind.FINISHED, nowMs / JobOutcomes.MINUTE_MS));
        });
    }

    private Outcome<Reply.Builder> move(Reply.Builder reply, BiConsumer<PartitionState, Start> move) {
        // no worker may hold up a failover
        if (!queue.defined().isOnStandby() && (!queue.members.all().isEmpty() || !queue.open.locks.isEmpty())) {
            return Outcome.rejected(
                    Fault.NON_EMPTY_GROUP,
                    "The queue has members or locked records. Pause it, stop its share consumers, and wait for the running jobs.");
        }
        for (Seek.To to : request.getOffsetsList()) {
            PartitionState partition = queue.find(to.getPartition());
            if (partition == null) {
                return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
            } else if (to.hasFrom() && to.getFrom() != partition.position) {
                return Outcome.rejected(
                        Fault.OVERLOADED, "The queue has taken new records meanwhile. Repeat the reset.");
            }
        }
        request.getOffsetsList()
                .forEach(to -> move.accept(Objects.requireNonNull(queue.find(to.getPartition())), to.getStart()));
        if (queue.defined().isOnStandby()) {
            // the source has had those jobs
            request.getOffsetsList().forEach(to -> Objects.requireNonNull(queue.find(to.getPartition())).expired = 0);
        }
        // in case the log has lost records
        queue.partitions.values().forEach(queue::markDirty);
        queue.open.dropFreeSlots();
        return new Outcome.Ok<>(reply);
    }
}
