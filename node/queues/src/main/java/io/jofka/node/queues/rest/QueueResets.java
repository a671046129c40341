package io.jofka.node.queues.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.queues.coordinator.QueuePositions;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.proto.State;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Resets a queue. Moving a partition back would lose the states of its open and cancelled jobs, so such a partition stays where it is, and
 * its finished and dead jobs are requeued. Blocks, and throws problems.
 */
record QueueResets(JobControl jobs, QueuePositions positions, boolean includesCancelled) {
    private static final int MAX_COUNTED_OFFSETS = 100_000;

    /** The unfinished and dead records that a reset has skipped. */
    record Skipped(long records, boolean isEstimate) {
        static final Skipped NONE = new Skipped(0, false);
    }

    /** Forgets the states of all jobs in these partitions. */
    Skipped force(List<Seek.To> targets) {
        positions.requireNoneCancelled(includesCancelled ? List.of() : targets);
        positions.restore(targets);
        return Skipped.NONE;
    }

    /** Leaves the partitions alone that have not come so far. */
    Skipped rewind(List<Seek.To> targets) {
        Map<Partition, PartitionProgress> progress = positions.progress();
        List<Seek.To> reached = targets.stream()
                .filter(to -> offset(to) <= of(progress, to).getPosition())
                .toList();
        if (reached.size() < targets.size()
                && reached.stream()
                        .allMatch(to -> offset(to) == of(progress, to).getPosition())) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "There is nothing to replay: the queue has not reached that time yet. To skip its earlier records, reset it to offsets or to latest.");
        }
        return move(reached);
    }

    Skipped move(List<Seek.To> targets) {
        Map<Partition, PartitionProgress> progress = positions.progress();
        List<Seek.To> moved = new ArrayList<>();
        List<JobSteps.Section> kept = new ArrayList<>();
        for (Seek.To to : targets) {
            PartitionProgress now = of(progress, to);
            if (offset(to) > now.getPosition()) {
                moved.add(to);
            } else if (now.getHasOpen() || (!includesCancelled && offset(to) < now.getCancelledEnd())) {
                kept.add(new JobSteps.Section(Ids.of(to.getPartition()), offset(to), now.getPosition()));
            } else {
                moved.add(to.toBuilder().setFrom(now.getPosition()).build());
            }
        }
        JobCommand.Builder finished = JobSteps.command(JobCommand.Verb.REQUEUE, Set.of());
        finished.getJobsBuilder().addAllOutcomes(JobQuery.outcomes(includesCancelled));
        JobSteps replay = steps(finished, _ -> true, kept);
        List<Offset> replayed = replay.preview().firsts();
        Skipped skipped = skip(moved);
        long withdrawn = steps(
                        JobSteps.command(JobCommand.Verb.PURGE, Set.of(State.READY, State.DELAYED)),
                        Range::getRepeat,
                        kept.stream()
                                .map(one -> new JobSteps.Section(one.partition(), 0, one.first()))
                                .toList())
                .apply(List.of())
                .records();
        // in this order, since a dead job that is requeued and finishes at once must not be requeued again
        var _ = replay.apply(replayed);
        var _ = steps(JobSteps.command(JobCommand.Verb.REQUEUE, Set.of(State.DYING, State.DEAD)), _ -> true, kept)
                .apply(List.of());
        return new Skipped(skipped.records + withdrawn, skipped.isEstimate);
    }

    private JobSteps steps(JobCommand.Builder command, Predicate<Range> selects, List<JobSteps.Section> sections) {
        return new JobSteps(
                jobs.records(),
                command.build(),
                ranges -> ranges.stream().filter(selects).toList(),
                sections);
    }

    private static long offset(Seek.To to) {
        return to.getStart().getOffset();
    }

    private static PartitionProgress of(Map<Partition, PartitionProgress> progress, Seek.To to) {
        return progress.getOrDefault(to.getPartition(), PartitionProgress.getDefaultInstance());
    }

    /** Skips all jobs before the offsets. */
    Skipped skip(List<Seek.To> targets) {
        Reply reply = positions.seek(targets);
        long records = reply.getRecords();
        long countable = MAX_COUNTED_OFFSETS;
        boolean isEstimate = false;
        for (int i = 0; i < targets.size(); i++) {
            Seek.To to = targets.get(i);
            TopicPartition partition = Ids.of(to.getPartition());
            long first = reply.getEarlierPositions(i);
            long offsets =
                    OffsetGaps.used(jobs.platform().images().current(), partition, first, Math.max(first, offset(to)));
            countable -= offsets;
            OptionalLong counted = countable < 0 ? OptionalLong.empty() : count(partition, first, offset(to));
            records += counted.orElse(offsets);
            isEstimate |= counted.isEmpty();
        }
        return new Skipped(records, isEstimate);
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
