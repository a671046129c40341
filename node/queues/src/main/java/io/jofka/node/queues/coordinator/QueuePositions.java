package io.jofka.node.queues.coordinator;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.jofka.api.fault.Fault;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;

/** Moves the positions of a queue, which forgets the states of its records in those partitions. Blocks, and throws problems. */
public record QueuePositions(QueueCoordination queues, QueueRef queue) {
    public Map<Partition, PartitionProgress> progress() {
        return Maps.uniqueIndex(queues.describe(queue).getPartitionsList(), PartitionProgress::getPartition);
    }

    /** Throws a problem if the queue would deliver cancelled jobs from these offsets on. */
    public void requireNoneCancelled(List<Seek.To> targets) {
        Map<Partition, PartitionProgress> progress = progress();
        if (targets.stream()
                .anyMatch(to -> to.getStart().getOffset()
                        < progress.getOrDefault(to.getPartition(), PartitionProgress.getDefaultInstance())
                                .getCancelledEnd())) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "The reset would deliver cancelled records. Use 'jofka queue reset', which leaves them out, or add includeCancelled.");
        }
    }

    /** Skips the jobs that it passes, and counts the open ones among them. */
    public Reply seek(List<Seek.To> targets) {
        return queues.ask(queue.request().setSeek(held(targets)));
    }

    /** All earlier jobs count as finished. */
    public void restore(List<Seek.To> targets) {
        var _ = queues.ask(queue.request().setRestorePositions(held(targets)));
    }

    /** Returns when retention has stopped at the new positions. */
    private Seek.Builder held(List<Seek.To> targets) {
        List<Offset> firsts = Lists.transform(
                targets,
                to -> Ids.offset(Ids.of(to.getPartition()), to.getStart().getOffset()));
        queues.holds().holdForReopening(queue, firsts);
        return Seek.newBuilder().addAllOffsets(targets);
    }
}
