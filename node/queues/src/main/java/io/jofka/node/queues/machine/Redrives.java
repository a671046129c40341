package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Redrive;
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

/** Delivers dead or delayed records now, or removes records that no worker has. Replies with their number. */
record Redrives(QueueState queue, Redrive request, long nowMs) {

    Outcome<Reply.Builder> apply() {
        if (request.getAll()) {
            return new Outcome.Ok<>(
                    request.getDryRun() ? Reply.newBuilder().setRecords(queue.open.count(State.DEAD)) : redriveAll());
        }
        List<Range> ranges = Stream.concat(
                        request.getSelectedList().stream(),
                        IntStream.range(0, request.getRecordsCount()).mapToObj(this::listed))
                .toList();
        if (!ranges.stream().allMatch(range -> queue.partitions.containsKey(Ids.of(range.getPartition())))) {
            return Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
        }
        if (!ranges.stream().allMatch(this::canOpen)) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED,
                    "Too many records wait before these: the queue would have to keep each of them in memory. Repeat the request when workers have taken more of them.");
        }
        if (!request.getDryRun() && !open(ranges)) {
            if (!queue.hasCapacity()) {
                ranges.forEach(range -> partition(range).openUntil = 0);
            }
            return queue.hasCapacity()
                    ? Outcome.rejected(
                            Fault.COORDINATOR_LOAD_IN_PROGRESS, "The queue has not read up to these records yet.")
                    : Outcome.rejected(
                            Fault.PRECONDITION_FAILED, "Too many records wait before these. " + queue.whyFull());
        }
        for (int i = 0; i < request.getRecordsCount(); i++) {
            String error = rejectionReason(ranges.get(i));
            if (!error.isEmpty()) {
                return Outcome.rejected(Fault.INVALID_BODY, "The record at index " + i + error);
            }
        }
        Optional<InFlightRange> blocking = delayedPredecessor(ranges);
        if (blocking.isPresent()) {
            return Outcome.rejected(
                    Fault.POLICY_VIOLATION,
                    "The queue keeps the order of keys, and an earlier record with the same key is delayed: offset "
                            + blocking.get().first + " of partition "
                            + blocking.get().partition.id.partition()
                            + ". Redrive that one too, or cancel it.");
        }
        Reply.Builder reply = Reply.newBuilder();
        ranges.stream().distinct().forEach(range -> apply(range, reply));
        return new Outcome.Ok<>(reply);
    }

    private Range listed(int index) {
        return (request.getResends() ? request.getScanned(index).toBuilder() : Range.newBuilder())
                .setPartition(request.getRecords(index).getPartition())
                .setFirst(request.getRecords(index).getOffset())
                .setCount(1)
                .build();
    }

    private PartitionState partition(Range range) {
        return Objects.requireNonNull(queue.partitions.get(Ids.of(range.getPartition())));
    }

    /** With order per key, each record before the range needs a run. Finding that out by opening them would fill the queue for nothing. */
    private boolean canOpen(Range range) {
        long unopened = range.getFirst() + range.getCount() - partition(range).position - partition(range).skipped;
        return unopened <= 0 || !queue.settings().orderedByKey() || queue.hasCapacityFor(unopened);
    }

    /** A dry run opens nothing, so it meets records that wait without a state of their own. */
    private boolean isUnopened(Range record) {
        return request.getDryRun() && record.getFirst() >= partition(record).position;
    }

    /** Only records below the position have a state of their own. Returns false while some are not scanned, or have no room. */
    private boolean open(List<Range> ranges) {
        boolean isComplete = true;
        for (Range range : ranges) {
            PartitionState partition = partition(range);
            long end = range.getFirst() + range.getCount();
            partition.openUntil = Math.max(partition.openUntil, end);
            Acquisition.openDeferredRecords(queue, partition, nowMs);
            isComplete &= end
                    <= (partition.spans.isEmpty() ? partition.position : partition.firstOf(partition.spans.getFirst()));
        }
        return isComplete;
    }

    /** Why a listed record rejects the request, or empty. A cancellation can be repeated. */
    private String rejectionReason(Range record) {
        if (isUnopened(record)) {
            return "";
        }
        List<InFlightRange> open = OpenRecords.between(partition(record), record.getFirst(), record.getFirst());
        if (!open.isEmpty()) {
            return open.getFirst().state == State.LOCKED ? " is locked: a worker has it." : "";
        }
        if (!request.getIncludesCancelled()) {
            if (queue.finished.causeAt(partition(record), record.getFirst()) == Ending.Cause.CANCELLED) {
                return request.getDiscards() ? "" : " was cancelled.";
            }
            if (request.getResends() && record.getFirst() < partition(record).removalsStart) {
                return " may have been cancelled. To resend it anyway, add includeCancelled (--include-cancelled).";
            }
        }
        if (request.getResends()) {
            return queue.hasCapacity() ? "" : " has no room. " + queue.whyFull();
        }
        return " is neither waiting nor dead.";
    }

    /** A delayed record that would keep one of these from running now, unless the request has it too. */
    private Optional<InFlightRange> delayedPredecessor(List<Range> ranges) {
        if (request.getDiscards()
                || request.getResends()
                || (request.getRecordsCount() == 0 && !request.getExpedites())) {
            return Optional.empty();
        }
        Set<InFlightRange> hurried = ranges.stream()
                .flatMap(range ->
                        OpenRecords.between(partition(range), range.getFirst(), range.getFirst() + range.getCount() - 1)
                                .stream())
                .filter(run -> run.keyHash != 0 && run.isUnfinished())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (InFlightRange run : hurried) {
            for (InFlightRange earlier = run.partition.byKey.lower(run);
                    earlier != null && earlier.keyHash == run.keyHash && !hurried.contains(earlier);
                    earlier = run.partition.byKey.lower(earlier)) {
                if (earlier.state == State.DELAYED) {
                    return Optional.of(earlier);
                }
            }
        }
        return Optional.empty();
    }

    private void apply(Range range, Reply.Builder reply) {
        if (isUnopened(range)) {
            reply.setRecords(reply.getRecords() + (request.getResends() ? 0 : range.getCount()));
            return;
        }
        if (request.getResends()
                && OpenRecords.between(partition(range), range.getFirst(), range.getFirst())
                        .isEmpty()) {
            if (!request.getDryRun()) {
                boolean wasDone = queue.finished.causeAt(partition(range), range.getFirst()) == Ending.Cause.DONE;
                Resends.open(queue, Resends.reopened(partition(range), range, range.getFirst(), wasDone, nowMs));
            }
            reply.setRecords(reply.getRecords() + 1);
            return;
        }
        long last = range.getFirst() + range.getCount() - 1;
        boolean wasWaiting = range.getState() != State.DEAD && range.getState() != State.DYING;
        for (InFlightRange run : OpenRecords.between(partition(range), range.getFirst(), last)) {
            long count = Math.min(last + 1, run.end()) - Math.max(range.getFirst(), run.first);
            if (run.state == State.LOCKED) {
                reply.setLocked(reply.getLocked() + count);
            } else if (request.getRecordsCount() > 0
                    ? !(request.getResends() && run.isUnfinished())
                    : run.isUnfinished() == wasWaiting) {
                reply.setRecords(reply.getRecords() + count);
                if (!request.getDryRun()) {
                    redrive(queue.open.splitOut(run, range.getFirst(), last));
                }
            }
        }
    }

    /** One step, since the changes of a million runs would not fit into memory. */
    private Reply.Builder redriveAll() {
        Offset from = request.getFrom();
        Reply.Builder reply = Reply.newBuilder();
        int left = QueueMachine.MAX_STEP_RUNS;
        for (PartitionState partition : (request.hasFrom()
                        ? queue.partitions.tailMap(Ids.of(from.getPartition()))
                        : queue.partitions)
                .values()) {
            List<InFlightRange> dead =
                    partition.from(partition.message.equals(from.getPartition()) ? from.getOffset() : 0).stream()
                            .filter(run -> run.state == State.DEAD)
                            .limit(left + 1L)
                            .toList();
            for (InFlightRange run : dead) {
                if (left-- == 0) {
                    return reply.setNext(Ids.offset(partition.id, run.first));
                }
                reply.setRecords(reply.getRecords() + run.count);
                redrive(run);
            }
        }
        return reply;
    }

    /** A record that waits keeps its attempts. If it is expedited, so are the earlier records of its key. */
    private void redrive(InFlightRange run) {
        boolean expedites = (request.getRecordsCount() > 0 || request.getExpedites()) && run.isUnfinished();
        if (request.getWithdraws() && run.isRepeat) {
            // its earlier ending holds again
            queue.open.remove(run);
        } else if (request.getDiscards()) {
            if (run.isRepeat) {
                queue.open.change(run, () -> run.reason = "The job was done before. Only its repeat was removed.");
            }
            queue.finish(run, request.getAll() ? Ending.Cause.DISCARDED : Ending.Cause.CANCELLED, nowMs);
        } else if (run.state != State.READY || expedites) {
            if (expedites && run.keyHash != 0) {
                for (InFlightRange earlier = run.partition.byKey.lower(run);
                        earlier != null && earlier.keyHash == run.keyHash && !earlier.isExpedited;
                        earlier = run.partition.byKey.lower(earlier)) {
                    InFlightRange blocking = earlier;
                    queue.open.change(blocking, () -> blocking.isExpedited = true);
                }
            }
            queue.open.change(run, () -> {
                run.isExpedited = expedites;
                run.timeMs = run.state == State.READY ? run.timeMs : nowMs;
                if (!run.isUnfinished()) {
                    run.deliveries = 0;
                    run.lock = InFlightRange.Lock.NONE;
                    run.reason = "";
                    run.isCopied = false;
                    // its last run has failed, so a withdrawal must not make it look done
                    run.isRepeat = false;
                }
                run.state = State.READY;
            });
        }
    }
}
