package io.jofka.node.queues.machine;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Peek;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.queues.proto.State;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes and lists the records of a queue. */
record QueueAdminRequests(QueueState queue, long nowMs) {
    /** @param problem why records cannot be read, copied or scheduled, or empty */
    Description.Builder counts(String problem) {
        OpenRecords open = queue.open;
        Description.Builder counts = Description.newBuilder()
                .setReady(open.count(State.READY))
                .setLocked(open.count(State.LOCKED))
                .setDelayed(open.count(State.DELAYED))
                .setDying(open.count(State.DYING))
                .setDead(open.count(State.DEAD))
                .setOpen(open.count())
                .setExpired(queue.summary.getExpired())
                .setBlocked(queue.hasCapacity() ? problem : queue.whyFull());
        if (queue.defined().definition().hasPush()) {
            counts.setPush(queue.endpoint.describe(nowMs));
        }
        long oldestMs = nowMs;
        for (PartitionState partition : queue.partitions.values()) {
            long delayed = partition.spans.stream()
                    .filter(span -> span.getDueMs() > nowMs)
                    .mapToLong(partition::remainingIn)
                    .sum();
            counts.setReady(counts.getReady() + partition.backlog() - delayed)
                    .setDelayed(counts.getDelayed() + delayed)
                    .setUnscanned(counts.getUnscanned() + partition.unscanned())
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
        if (partition.readyRuns > partition.available.size()) {
            // some wait for their key
            sinceMs = partition.open.stream()
                    .filter(run -> run.state == State.READY)
                    .mapToLong(run -> run.timeMs)
                    .limit(1)
                    .reduce(sinceMs, Math::min);
        }
        // records need not have a timestamp
        return sinceMs > 0 ? sinceMs : nowMs;
    }

    Description describe(String problem) {
        Description.Builder description = counts(problem).addAllMembers(queue.members.all());
        for (PartitionState partition : queue.partitions.values()) {
            description.addPartitions(PartitionProgress.newBuilder()
                    .setPartition(partition.message)
                    .setStart(partition.start())
                    .setPosition(partition.position)
                    .setHorizon(queue.outcomes.horizon(partition))
                    .setCancelledEnd(queue.outcomes.cancelledEnd(partition))
                    .setHeldFrom(queue.outcomes.heldFrom(partition, nowMs))
                    .setHasOpen(!partition.open.isEmpty())
                    .setScanned(partition.scanOffset)
                    .setUnscanned(partition.unscanned())
                    .setLag(partition.unfinished + partition.backlog())
                    .setEnd(Math.max(partition.end, partition.scanOffset)));
        }
        return description.build();
    }

    /** Lists open records, and new ones as far as they are scanned. */
    void peek(Peek request, Reply.Builder found) {
        int left = request.getMaxRecords();
        Set<State> states =
                EnumSet.of(request.getState(), request.getStatesList().toArray(State[]::new));
        Collection<PartitionState> partitions = request.hasPartition()
                ? queue.partitions.tailMap(Ids.of(request.getPartition())).values()
                : queue.partitions.values();
        for (PartitionState partition : partitions) {
            long from = partition.message.equals(request.getPartition()) ? request.getOffset() : 0;
            Iterator<Range> ranges = Stream.concat(
                            partition.from(from).stream()
                                    .filter(run -> states.contains(run.state))
                                    .map(InFlightRange::range),
                            partition.spans.stream().map(span -> range(partition, span)))
                    .filter(range -> states.contains(range.getState()) && range.getFirst() + range.getCount() > from)
                    .limit(left)
                    .iterator();
            while (left > 0 && ranges.hasNext()) {
                Range range = ranges.next();
                long first = Math.max(from, range.getFirst());
                int count = (int) Math.min(left, range.getFirst() + range.getCount() - first);
                found.addRanges(range.toBuilder().setFirst(first).setCount(count));
                left -= count;
            }
            if (request.getOnePartition()) {
                found.setNext(Ids.offset(partition.id, partition.scanOffset));
                return;
            }
        }
    }

    private Range range(PartitionState partition, Span span) {
        return Ids.range(partition.message, span, nowMs)
                .setFirst(partition.firstOf(span))
                .setCount(partition.remainingIn(span))
                .build();
    }

    /** Retention and compaction keep each partition from its first record that is still needed, unless the push is disabled. */
    Hold hold() {
        long deadMs = queue.settings().holdDeadMs();
        Hold.Builder hold = Hold.newBuilder()
                .setQueue(queue.id)
                .setRevision(queue.defined().definition().getRevision());
        for (PartitionState partition : queue.partitions.values()) {
            hold.addFrom(Ids.offset(
                    partition.id,
                    queue.endpoint.isDisabled()
                            ? Long.MAX_VALUE
                            : partition.open.stream()
                                    .filter(run -> run.state != State.DEAD || deadMs < 0 || nowMs - run.timeMs < deadMs)
                                    .mapToLong(run -> run.first)
                                    .limit(1)
                                    .reduce(queue.outcomes.heldFrom(partition, nowMs), Math::min)));
        }
        return hold.build();
    }

    Outcome<Reply.Builder> lookUp(Offset record) {
        return queue.require(record.getPartition()).map(partition -> {
            List<InFlightRange> open = OpenRecords.at(partition, record.getOffset());
            Reply.Builder reply = Reply.newBuilder();
            if (record.getOffset() >= partition.position) {
                return reply.setNext(record);
            }
            return open.isEmpty()
                    ? reply.setOutcome(queue.outcomes.at(partition, record.getOffset()))
                    : reply.addRanges(open.getFirst().range());
        });
    }

    Outcome<Reply.Builder> lastDoneBefore(Offset end) {
        return queue.require(end.getPartition())
                .map(partition -> queue.outcomes.lastDoneBefore(partition, end.getOffset()))
                .map(minute ->
                        Reply.newBuilder().setOutcome(JobOutcome.newBuilder().setMinute(minute)));
    }

    /** The record as a run of its own, if it is in this state. */
    Optional<InFlightRange> isolateRecord(Offset record, State state) {
        return Optional.ofNullable(queue.find(record.getPartition()))
                .flatMap(partition ->
                        OpenRecords.at(partition, record.getOffset()).stream().findFirst())
                .filter(run -> run.state == state)
                .map(run -> queue.open.splitOut(run, record.getOffset(), record.getOffset()));
    }
}
