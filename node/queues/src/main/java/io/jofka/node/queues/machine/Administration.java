package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Peek;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Redrive;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes and lists the records of a queue, redrives or discards dead ones, and resets it. */
record Administration(QueueState queue, long nowMs) {
    /** @param copyProblem why records cannot be copied to the dead-letter topic, or empty */
    Description.Builder counts(String copyProblem) {
        OpenRecords open = queue.open;
        Description.Builder counts = Description.newBuilder()
                .setReady(open.count(State.READY))
                .setLocked(open.count(State.LOCKED))
                .setDelayed(open.count(State.DELAYED))
                .setDying(open.count(State.DYING))
                .setDead(open.count(State.DEAD))
                .setOpen(open.count())
                .setBlocked(queue.hasRoom() ? copyProblem : queue.whyFull());
        long oldestMs = nowMs;
        for (PartitionState partition : queue.partitions.values()) {
            long delayed = partition.spans.stream()
                    .filter(span -> span.getDueMs() > nowMs)
                    .mapToLong(partition::leftOf)
                    .sum();
            counts.setReady(counts.getReady() + partition.backlog() - delayed)
                    .setDelayed(counts.getDelayed() + delayed)
                    .setWaitingForKey(counts.getWaitingForKey() + partition.readyRuns - partition.available.size())
                    .setExpired(counts.getExpired() + partition.expired)
                    .setBlocked(counts.getBlocked().isEmpty() ? partition.problem : counts.getBlocked());
            oldestMs = Math.min(oldestMs, readySinceMs(partition));
        }
        return counts.setOldestMs(nowMs - oldestMs);
    }

    private long readySinceMs(PartitionState partition) {
        Span next = partition.spans.peekFirst();
        long sinceMs = next == null ? nowMs : Math.max(next.getTimestampMs(), next.getDueMs());
        sinceMs = partition.available.isEmpty() ? sinceMs : Math.min(sinceMs, partition.available.first().timeMs);
        // records need not have a timestamp
        return sinceMs > 0 ? sinceMs : nowMs;
    }

    Description describe(String copyProblem) {
        Description.Builder description = counts(copyProblem).addAllMembers(queue.members.all());
        for (PartitionState partition : queue.partitions.values()) {
            description.addPartitions(PartitionProgress.newBuilder()
                    .setPartition(partition.message)
                    .setStart(partition.start())
                    .setLag(partition.unfinished + partition.backlog())
                    .setEnd(Math.max(partition.end, partition.scanOffset)));
        }
        return description.build();
    }

    /** Lists open records, and new ones as far as they are scanned. */
    List<Range> peek(Peek request) {
        List<Range> found = new ArrayList<>();
        int left = request.getMaxRecords();
        Collection<PartitionState> partitions = request.hasPartition()
                ? queue.partitions.tailMap(Ids.of(request.getPartition())).values()
                : queue.partitions.values();
        for (PartitionState partition : partitions) {
            long from = partition.message.equals(request.getPartition()) ? request.getOffset() : 0;
            Iterator<Range> ranges = Stream.concat(
                            partition.from(from).stream()
                                    .filter(run -> run.state == request.getState())
                                    .map(Run::range),
                            partition.spans.stream().map(span -> range(partition, span)))
                    .filter(range ->
                            range.getState() == request.getState() && range.getFirst() + range.getCount() > from)
                    .limit(left)
                    .iterator();
            while (left > 0 && ranges.hasNext()) {
                Range range = ranges.next();
                long first = Math.max(from, range.getFirst());
                int count = (int) Math.min(left, range.getFirst() + range.getCount() - first);
                found.add(range.toBuilder().setFirst(first).setCount(count).build());
                left -= count;
            }
        }
        return found;
    }

    private Range range(PartitionState partition, Span span) {
        return Range.newBuilder()
                .setPartition(partition.message)
                .setFirst(partition.firstOf(span))
                .setCount(partition.leftOf(span))
                .setMaxEpoch(span.getEpoch())
                .setState(span.getDueMs() > nowMs ? State.DELAYED : State.READY)
                .setTimeMs(span.getDueMs() > nowMs ? span.getDueMs() : Math.max(span.getTimestampMs(), span.getDueMs()))
                .build();
    }

    /** Replies with the number of records. Changes nothing if a record that is listed is neither dead nor dying. */
    Outcome<Reply.Builder> redrive(Redrive request) {
        if (request.getAll()) {
            return new Outcome.Ok<>(
                    request.getDryRun()
                            ? Reply.newBuilder().setRecords(queue.open.count(State.DEAD))
                            : redriveAll(request));
        }
        for (int i = 0; i < request.getRecordsCount(); i++) {
            if (find(request.getRecords(i), State.DEAD, State.DYING).isEmpty()) {
                return Outcome.refused(Fault.INVALID_BODY, "The record at index " + i + " is neither dead nor dying.");
            }
        }
        if (!request.getDryRun()) {
            for (Offset record : request.getRecordsList()) {
                single(record, State.DEAD, State.DYING).ifPresent(run -> redrive(run, request.getDiscards()));
            }
        }
        return new Outcome.Ok<>(Reply.newBuilder()
                .setRecords(Set.copyOf(request.getRecordsList()).size()));
    }

    /** One step, since the changes of a million runs would not fit into memory. */
    private Reply.Builder redriveAll(Redrive request) {
        Offset from = request.getFrom();
        Reply.Builder reply = Reply.newBuilder();
        int left = QueueMachine.MAX_STEP_RUNS;
        for (PartitionState partition : (request.hasFrom()
                        ? queue.partitions.tailMap(Ids.of(from.getPartition()))
                        : queue.partitions)
                .values()) {
            List<Run> dead =
                    partition.from(partition.message.equals(from.getPartition()) ? from.getOffset() : 0).stream()
                            .filter(run -> run.state == State.DEAD)
                            .limit(left + 1L)
                            .toList();
            for (Run run : dead) {
                if (left-- == 0) {
                    return reply.setNext(Ids.offset(partition.id, run.first));
                }
                reply.setRecords(reply.getRecords() + run.count);
                redrive(run, request.getDiscards());
            }
        }
        return reply;
    }

    private void redrive(Run run, boolean discards) {
        if (discards) {
            queue.open.remove(run);
            return;
        }
        queue.open.change(run, () -> {
            run.state = State.READY;
            run.deliveries = 0;
            run.lock = Run.Lock.NONE;
            run.reason = "";
            run.timeMs = nowMs;
        });
    }

    private Optional<Run> find(Offset record, State... states) {
        return Optional.ofNullable(queue.partitions.get(Ids.of(record.getPartition())))
                .flatMap(partition -> OpenRecords.between(partition, record.getOffset(), record.getOffset()).stream()
                        .filter(run -> List.of(states).contains(run.state))
                        .findFirst());
    }

    /** The record as a run of its own, if it is in one of these states. */
    Optional<Run> single(Offset record, State... states) {
        return find(record, states).map(run -> queue.open.part(run, record.getOffset(), record.getOffset()));
    }

    /** Returns the number of partitions. */
    Outcome<Long> seek(Seek request) {
        if (!queue.members.all().isEmpty() || !queue.open.locks.isEmpty()) {
            return Outcome.refused(Fault.NON_EMPTY_GROUP, "The queue has members or locked records.");
        }
        if (!request.getOffsetsList().stream()
                .allMatch(to -> queue.partitions.containsKey(Ids.of(to.getPartition())))) {
            return Outcome.refused(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.");
        }
        for (Seek.To to : request.getOffsetsList()) {
            queue.seek(Objects.requireNonNull(queue.partitions.get(Ids.of(to.getPartition()))), to.getStart());
        }
        queue.open.dropFreeSlots();
        return new Outcome.Ok<>((long) request.getOffsetsCount());
    }
}
