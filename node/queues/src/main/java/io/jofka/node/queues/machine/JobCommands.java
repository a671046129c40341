package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.JobSelection;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.State;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cancels, runs now, requeues or purges a selection of jobs. A rejected command changes no job. */
record JobCommands(QueueState queue, JobCommand command, long nowMs) {
    Outcome<Reply.Builder> preview() {
        return decide(true);
    }

    Outcome<Reply.Builder> apply() {
        return decide(false);
    }

    private Outcome<Reply.Builder> decide(boolean isPreview) {
        JobSelection jobs = command.getJobs();
        List<Range> ranges = Stream.concat(
                        jobs.getRangesList().stream(),
                        jobs.getNamedList().stream().distinct())
                .toList();
        if (!ranges.stream().allMatch(range -> queue.partitions.containsKey(Ids.of(range.getPartition())))) {
            return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
        }
        // a job goes from delayed to ready by itself, so the two count as one
        boolean selectsWaiting = jobs.getStatesList().contains(State.READY)
                || jobs.getStatesList().contains(State.DELAYED);
        Optional<Outcome<Reply.Builder>> rejection = (selectsWaiting
                        ? open(ranges, isPreview)
                        : Optional.<Outcome<Reply.Builder>>empty())
                .or(this::checkNamed)
                .or(() -> checkOrder(ranges));
        FinishedJobs finished = new FinishedJobs(queue, command);
        rejection = rejection.or(() -> finished.select(ranges));
        if (rejection.isPresent()) {
            return rejection.get();
        }
        Reply.Builder reply = Reply.newBuilder().setRuns(finished.runs().size());
        for (Range range : ranges) {
            long end = range.getFirst() + range.getCount();
            long unopened = selectsWaiting ? Math.clamp(end - partition(range).position, 0, range.getCount()) : 0;
            reply.setRecords(reply.getRecords() + unopened);
            for (InFlightRange run : runs(range)) {
                long count = Math.min(end, run.end()) - Math.max(range.getFirst(), run.first);
                if (run.state == State.LOCKED) {
                    reply.setLocked(reply.getLocked() + count);
                } else if (run.isUnfinished()
                        ? selectsWaiting
                        : jobs.getStatesList().contains(run.state)) {
                    reply.setRecords(reply.getRecords() + count);
                    if (!isPreview) {
                        change(queue.open.splitOut(run, range.getFirst(), end - 1));
                    }
                }
            }
        }
        finished.runs().forEach(run -> reply.setRecords(reply.getRecords() + run.count));
        if (!isPreview) {
            finished.runs().forEach(queue.open::add);
        }
        return new Outcome.Ok<>(reply);
    }

    private void change(InFlightRange run) {
        switch (command.getVerb()) {
            case CANCEL -> {
                if (run.isRepeat) {
                    queue.open.change(run, () -> run.reason = "The job was done before. Only its repeat was removed.");
                }
                queue.finish(run, JobOutcome.Kind.CANCELLED, nowMs);
            }
            case PURGE ->
                purge(queue, run, run.isUnfinished() ? JobOutcome.Kind.SKIPPED : JobOutcome.Kind.DISCARDED, nowMs);
            case RUN_NOW -> {
                if (run.isUnfinished()) {
                    expedite(run);
                }
                requeue(run);
            }
            case REQUEUE -> requeue(run);
            case UNRECOGNIZED -> {}
        }
    }

    /** A repeat that has not failed for good gets its earlier outcome back. */
    static void purge(QueueState queue, InFlightRange run, JobOutcome.Kind outcome, long nowMs) {
        if (run.isRepeat && run.isUnfinished()) {
            queue.open.remove(run);
        } else {
            queue.finish(run, outcome, nowMs);
        }
    }

    /** Also the earlier jobs of its key. */
    private void expedite(InFlightRange last) {
        for (InFlightRange run = last; run != null && !run.isExpedited; run = run.earlierOfItsKey()) {
            InFlightRange blocking = run;
            queue.open.change(blocking, () -> blocking.isExpedited = true);
        }
    }

    /** A job that waits keeps its attempts. Whoever asks for it also expects its endpoint to be called. */
    private void requeue(InFlightRange run) {
        queue.endpoint.endThrottling();
        if (run.state != State.READY) {
            queue.open.change(run, () -> {
                if (!run.isUnfinished()) {
                    run.deliveries = 0;
                    run.lock = InFlightRange.Lock.NONE;
                    run.reason = "";
                    run.hasLockExpired = false;
                    run.isCopied = false;
                    // its last run has failed, so a purge must not make it look done
                    run.isRepeat = false;
                }
                run.state = State.READY;
                run.timeMs = nowMs;
            });
        }
    }

    private PartitionState partition(Range range) {
        return Objects.requireNonNull(queue.find(range.getPartition()));
    }

    private List<InFlightRange> runs(Range range) {
        return OpenRecords.between(partition(range), range.getFirst(), range.getFirst() + range.getCount() - 1);
    }

    /** Only jobs below the position have a state of their own, so a command opens all up to its last one. A preview opens none. */
    private Optional<Outcome<Reply.Builder>> open(List<Range> ranges, boolean isPreview) {
        boolean isComplete = true;
        for (Range range : ranges) {
            PartitionState partition = partition(range);
            long end = range.getFirst() + range.getCount();
            long unopened = end - partition.position - partition.skipped;
            // with order per key each needs a run, and finding that out by opening them would fill the queue for
            // nothing
            if (unopened > 0 && queue.settings().orderedByKey() && !queue.hasCapacityFor(unopened)) {
                return rejected(
                        Fault.PRECONDITION_FAILED,
                        "Too many records wait before these: the queue would have to keep each of them in memory. Repeat the request when workers have taken more of them.");
            } else if (!isPreview) {
                partition.openUntil = Math.max(partition.openUntil, end);
                Acquisition.openDeferredRecords(queue, partition, nowMs);
                isComplete &= end
                        <= (partition.spans.isEmpty()
                                ? partition.position
                                : partition.firstOf(partition.spans.getFirst()));
            }
        }
        if (isComplete) {
            return Optional.empty();
        } else if (queue.hasCapacity()) {
            return rejected(Fault.COORDINATOR_LOAD_IN_PROGRESS, "The queue has not read up to these records yet.");
        }
        ranges.forEach(range -> partition(range).openUntil = 0);
        return rejected(Fault.PRECONDITION_FAILED, "Too many records wait before these. " + queue.whyFull());
    }

    private Optional<Outcome<Reply.Builder>> checkNamed() {
        List<Range> named = command.getJobs().getNamedList();
        return IntStream.range(0, named.size())
                .filter(i -> !obstacle(named.get(i)).isEmpty())
                .mapToObj(i -> Outcome.<Reply.Builder>rejected(
                        Fault.INVALID_BODY, "The record at index " + i + obstacle(named.get(i))))
                .findFirst();
    }

    /** Why a named job rejects the command, or empty. A cancellation can be repeated. */
    private String obstacle(Range job) {
        List<InFlightRange> open = runs(job);
        if (!open.isEmpty() || job.getFirst() >= partition(job).position) {
            return open.stream().anyMatch(run -> run.state == State.LOCKED) ? " is locked: a worker has it." : "";
        }
        JobOutcome.Kind outcome =
                queue.outcomes.at(partition(job), job.getFirst()).getKind();
        if (command.getJobs().getOutcomesList().contains(outcome)) {
            return "";
        } else if (outcome == JobOutcome.Kind.CANCELLED) {
            return command.getVerb() == JobCommand.Verb.CANCEL ? "" : " was cancelled.";
        }
        return command.getVerb() == JobCommand.Verb.REQUEUE
                ? " may have been cancelled. To resend it anyway, add 'includeCancelled'."
                : " is neither waiting nor dead.";
    }

    /** A job cannot run now behind a delayed one of its key, unless the command has that one too. */
    private Optional<Outcome<Reply.Builder>> checkOrder(List<Range> ranges) {
        Set<InFlightRange> hurried = ranges.stream()
                .filter(_ -> command.getVerb() == JobCommand.Verb.RUN_NOW)
                .flatMap(range -> runs(range).stream())
                .filter(InFlightRange::isUnfinished)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (InFlightRange run : hurried) {
            for (InFlightRange earlier = run.earlierOfItsKey();
                    earlier != null && !hurried.contains(earlier);
                    earlier = earlier.earlierOfItsKey()) {
                if (earlier.state == State.DELAYED) {
                    return rejected(
                            Fault.POLICY_VIOLATION,
                            "The queue keeps the order of keys, and an earlier record with the same key is delayed: offset "
                                    + earlier.first + " of partition " + earlier.partition.id.partition()
                                    + ". Redrive that one too, or cancel it.");
                }
            }
        }
        return Optional.empty();
    }

    static Optional<Outcome<Reply.Builder>> rejected(Fault fault, String detail) {
        return Optional.of(Outcome.rejected(fault, detail));
    }
}
