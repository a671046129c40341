package io.jofka.node.queues.rest;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Resets a queue. Moving a partition back would lose the states of its open and cancelled records, so such a partition stays
 * where it is and gets its finished and dead records again. Blocks, and throws problems.
 */
record QueueRepositioning(JobControl jobs, Seek seek) {
    private static final int MAX_COUNTED_OFFSETS = 100_000;

    /** The unfinished and dead records that a reset has skipped. */
    record Skipped(long records, boolean isEstimate) {
        static final Skipped NONE = new Skipped(0, false);
    }

    Skipped run() {
        Map<Partition, Long> targets = seek.getOffsetsList().stream()
                .collect(Collectors.toMap(
                        Seek.To::getPartition, to -> to.getStart().getOffset(), (_, last) -> last));
        QueueCoordination queues = jobs.admin().queues();
        List<Offset> replayed = seek.getKeepsJobs()
                ? replay(
                                queues.ask(jobs.queue()
                                        .request()
                                        .setSeek(seek.toBuilder().setDryRun(true))),
                                targets)
                        .plan()
                        .firsts()
                : List.of();
        Reply reply = queues.seek(jobs.queue(), seek);
        // in this order, since a redriven record that finishes at once must not be resent
        long _ = replay(reply, targets).run(replayed);
        for (Offset kept : reply.getKeptList()) {
            jobs.redriveDead(Ids.of(kept.getPartition()), Objects.requireNonNull(targets.get(kept.getPartition())));
        }
        long records = reply.getRemoved();
        long countable = MAX_COUNTED_OFFSETS;
        boolean isEstimate = false;
        for (Offset moved : seek.getRestores() ? List.<Offset>of() : reply.getMovedList()) {
            TopicPartition partition = Ids.of(moved.getPartition());
            long end = Math.max(moved.getOffset(), Objects.requireNonNull(targets.get(moved.getPartition())));
            long offsets = end
                    - moved.getOffset()
                    - OffsetGaps.skipped(jobs.platform().images().current(), partition, moved.getOffset(), end);
            countable -= offsets;
            OptionalLong counted = countable < 0 ? OptionalLong.empty() : count(partition, moved.getOffset(), end);
            records += counted.orElse(offsets);
            isEstimate |= counted.isEmpty();
        }
        return new Skipped(records, isEstimate);
    }

    private Replay replay(Reply reply, Map<Partition, Long> targets) {
        Resend.Builder selection = Resend.newBuilder()
                .addAllCauses(List.of(Ending.Cause.DONE, Ending.Cause.DISCARDED, Ending.Cause.SKIPPED));
        if (seek.getIncludesCancelled()) {
            selection.addCauses(Ending.Cause.CANCELLED);
        }
        return new Replay(
                jobs.records(),
                reply.getKeptList().stream()
                        .map(kept -> new Replay.Section(
                                Ids.of(kept.getPartition()),
                                Objects.requireNonNull(targets.get(kept.getPartition())),
                                kept.getOffset()))
                        .toList(),
                UnaryOperator.identity(),
                selection.build());
    }

    /** Empty if the log cannot be read now. */
    private OptionalLong count(TopicPartition partition, long first, long end) {
        long count = 0;
        try {
            for (long next = first; next < end; ) {
                QueueRecords.Page page = jobs.records().unscanned(partition, next, false);
                count += page.before(end).stream().mapToLong(Range::getCount).sum();
                next = page.isLast() ? end : page.next();
            }
            return OptionalLong.of(count);
        } catch (ProblemException unavailable) {
            return OptionalLong.empty();
        }
    }
}
