package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TimeText;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.JobSelection;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;

/** Finds the finished jobs that a command opens again. Changes nothing; single use. */
final class FinishedJobs {
    private final QueueState queue;
    private final JobCommand command;
    private final JobSelection jobs;
    private final List<InFlightRange> runs = new ArrayList<>();

    FinishedJobs(QueueState queue, JobCommand command) {
        this.queue = queue;
        this.command = command;
        this.jobs = command.getJobs();
    }

    /** The selected jobs as they would be open. */
    List<InFlightRange> runs() {
        return runs;
    }

    /** Returns a rejection if the queue cannot tell which jobs are meant, or has no room for them. */
    Optional<Outcome<Reply.Builder>> select(List<Range> scanned) {
        for (Range range : jobs.getOutcomesCount() == 0 ? List.<Range>of() : scanned) {
            PartitionState partition = Objects.requireNonNull(queue.find(range.getPartition()));
            for (OutcomeRange ended : finished(partition, range)) {
                String doubt = doubt(partition, ended);
                if (!doubt.isEmpty()) {
                    return JobCommands.rejected(Fault.POLICY_VIOLATION, doubt);
                } else if (isInPeriod(ended)
                        && jobs.getOutcomesList().contains(ended.outcome().getKind())) {
                    add(reopened(partition, range, ended));
                }
            }
        }
        return runs.isEmpty() || queue.hasCapacityFor(command.getPlannedRuns() + runs.size())
                ? Optional.empty()
                : JobCommands.rejected(
                        Fault.PRECONDITION_FAILED,
                        "So many records do not fit into the queue's limit of open records. Redrive them in shorter periods.");
    }

    /** The offsets of a range that were taken and are not open. */
    private List<OutcomeRange> finished(PartitionState partition, Range range) {
        List<OutcomeRange> found = new ArrayList<>();
        long next = range.getFirst();
        long end = Math.min(partition.position, next + range.getCount());
        for (InFlightRange open : OpenRecords.between(partition, next, end - 1)) {
            queue.outcomes.between(partition, next, open.first).forEach(found::add);
            next = open.end();
        }
        queue.outcomes.between(partition, next, end).forEach(found::add);
        return found;
    }

    /** With a vague minute, whether it may be. */
    private boolean isInPeriod(OutcomeRange ended) {
        return !jobs.hasSinceMs()
                || (ended.latestMinute() >= jobs.getSinceMs() / JobOutcomes.MINUTE_MS
                        && (!ended.hasExactMinute()
                                || ended.latestMinute() * JobOutcomes.MINUTE_MS < jobs.getBeforeMs()));
    }

    /** Why the queue cannot tell whether the selection has these jobs, or empty. */
    private String doubt(PartitionState partition, OutcomeRange ended) {
        boolean isSelected = jobs.getOutcomesList().contains(ended.outcome().getKind());
        long minuteMs = ended.latestMinute() * JobOutcomes.MINUTE_MS;
        long filterChangedMs = queue.defined().definition().getFilterChangedMs();
        if (!isInPeriod(ended) || !(isSelected || ended.is(JobOutcome.Kind.FORGOTTEN))) {
            return "";
        } else if (!isSelected) {
            return "The queue no longer knows which records of partition " + partition.id.partition()
                    + " were cancelled before offset "
                    + queue.outcomes.horizon(partition)
                    + ". Select later ones with 'dueSince', or reset it with 'includeCancelled'.";
        } else if (ended.is(JobOutcome.Kind.FINISHED)
                && minuteMs < filterChangedMs
                && !jobs.getOutcomesList().contains(JobOutcome.Kind.EXCLUDED)) {
            return "The push had another filter before " + TimeText.of(filterChangedMs)
                    + ", and the queue no longer knows which records it posted then. Start later, list the records, or reset the queue to post all that match now.";
        } else if (jobs.hasSinceMs() && !ended.hasExactMinute()) {
            return "The queue knows when its records have finished only since "
                    + TimeText.of(minuteMs + JobOutcomes.MINUTE_MS)
                    + ". Select earlier ones by their key, or with 'dueSince' by the time for which they were scheduled, which misses jobs that were hurried, retried or late.";
        }
        return LongStream.of(jobs.getSinceMs(), jobs.getBeforeMs())
                .filter(boundMs -> boundMs > minuteMs && boundMs < minuteMs + JobOutcomes.MINUTE_MS)
                .mapToObj(boundMs ->
                        "The queue knows only the minute in which a record has finished, and the period splits a minute with such records. Use "
                                + TimeText.of(minuteMs) + " or the next whole minute instead of " + TimeText.of(boundMs)
                                + ".")
                .findFirst()
                .orElse("");
    }

    /** A job that was removed becomes an ordinary one again, with its due time. Any other becomes a repeat. */
    private InFlightRange reopened(PartitionState partition, Range scanned, OutcomeRange ended) {
        InFlightRange run = new InFlightRange(partition, ended.first(), scanned.getKeyHash());
        run.isRepeat = !ended.is(JobOutcome.Kind.CANCELLED, JobOutcome.Kind.DISCARDED, JobOutcome.Kind.SKIPPED);
        run.state = run.isRepeat ? State.READY : scanned.getState();
        run.timeMs = run.state == State.DELAYED ? scanned.getTimeMs() : command.getTimeMs();
        run.resentMs = command.getTimeMs();
        run.count = (int) (ended.end() - ended.first());
        run.bytes = (int) ((long) scanned.getBytes() * run.count / scanned.getCount());
        return run;
    }

    private void add(InFlightRange next) {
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
