package io.jofka.node.queues.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueSettings;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.PartitionScan;
import io.jofka.node.queues.proto.Peek;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanPosition;
import io.jofka.node.queues.proto.State;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the records of a queue by their state. It reads those from the log that the coordinator has not scanned. Blocks, and throws problems. */
public record QueueRecords(Platform platform, QueueCoordination queues, QueueRef queue) {
    private static final int MAX_SPANS = 2_000;

    /**
     * @param next where to continue
     * @param isLast whether the partition has no more
     */
    public record Page(List<Range> ranges, long next, boolean isLast) {
        /** Returns its records before an offset. */
        public List<Range> before(long end) {
            return ranges.stream()
                    .filter(range -> range.getFirst() < end)
                    .map(range -> range.toBuilder()
                            .setCount((int) Math.min(range.getCount(), end - range.getFirst()))
                            .build())
                    .toList();
        }
    }

    /** Returns the partitions of the queue in the order in which records are listed. */
    public List<TopicPartition> partitions() {
        return queue.topics().stream()
                .flatMap(topic -> platform.images().current().topic(topic).stream())
                .flatMap(topic ->
                        topic.partitions().stream().map(one -> new TopicPartition(topic.id(), one.partition())))
                .sorted(Ids.ORDER)
                .toList();
    }

    /** A page that is not the last may be empty, and one from the log may have more records than wanted. */
    public Page page(TopicPartition partition, Set<State> states, long from, int wanted) {
        Partition id = Ids.toProto(partition);
        Reply reply = queues.ask(queue.request()
                .setPeek(Peek.newBuilder()
                        .setState(states.iterator().next())
                        .addAllStates(states)
                        .setPartition(id)
                        .setOffset(from)
                        .setMaxRecords(wanted)
                        .setOnePartition(true)));
        List<Range> known = reply.getRangesList().stream()
                .filter(range -> range.getPartition().equals(id))
                .toList();
        if (known.stream().mapToInt(Range::getCount).sum() == wanted) {
            return new Page(known, Undelivered.last(known.getLast()) + 1, false);
        }
        if (!reply.getNext().getPartition().equals(id)
                || Collections.disjoint(states, Set.of(State.READY, State.DELAYED))) {
            return new Page(known, from, true);
        }
        Page more = unscanned(partition, Math.max(from, reply.getNext().getOffset()), true);
        return new Page(
                Stream.concat(known.stream(), more.ranges.stream().filter(range -> states.contains(range.getState())))
                        .toList(),
                more.next,
                more.isLast);
    }

    /** The next records of the log, as if the queue had not taken them. */
    public Page unscanned(TopicPartition partition, long from, boolean waitsForStore) {
        return scan(partition, from, waitsForStore, false, readsCommitted());
    }

    /** Like {@link #unscanned}, with the hashes of the keys if the queue orders by them. */
    public Page withKeys(TopicPartition partition, long from) {
        return scan(partition, from, true, true, readsCommitted());
    }

    /** The offsets from the first open transaction to the end of the partition, which the queue cannot take yet. */
    public record Uncommitted(long first, long end) {
        public static final Uncommitted NONE = new Uncommitted(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    public Uncommitted uncommitted(TopicPartition partition) {
        // in this order, so that records which arrive in between do not look uncommitted
        long end = end(partition, Isolation.READ_UNCOMMITTED);
        long first = readsCommitted() ? end(partition, Isolation.READ_COMMITTED) : end;
        return new Uncommitted(first, end);
    }

    private long end(TopicPartition partition, Isolation isolation) {
        return new OffsetSpec.FromEnd(0).resolveClamped(platform.partitions().offsets(), partition, isolation);
    }

    /** The next records of the log, whatever becomes of their transactions. */
    public Page includingUncommitted(TopicPartition partition, long from) {
        return scan(partition, from, true, false, false);
    }

    private boolean readsCommitted() {
        return queues.catalog().settings(queue.name()).readCommitted();
    }

    private Page scan(
            TopicPartition partition, long from, boolean waitsForStore, boolean withKeys, boolean readsCommitted) {
        QueueSettings settings = queues.catalog().settings(queue.name());
        FetchService log = platform.partitions().fetch();
        PartitionScan found = new LogScanner(waitsForStore ? log::fetchLoaded : log::fetch, platform.images())
                .scan(Scan.newBuilder()
                        .setReadCommitted(readsCommitted)
                        .setDelays(settings.honorsDueTimes())
                        .setKeys(withKeys && settings.orderedByKey())
                        .addPositions(ScanPosition.newBuilder()
                                .setPartition(Ids.toProto(partition))
                                .setOffset(from)
                                .setLastEpoch(-1)
                                .setMaxSpans(MAX_SPANS))
                        .build())
                .getPartitions(0);
        long next = Math.max(found.getNext(), found.getLogStart());
        boolean isBeyondEnd = found.getEnd() >= 0 && from > found.getEnd();
        if (!isBeyondEnd && (!found.getProblem().isEmpty() || (next == from && next < found.getEnd()))) {
            throw new ProblemException(
                    Fault.LEADER_NOT_AVAILABLE, "A partition of the queue cannot be read. " + found.getProblem());
        }
        long nowMs = platform.clock().wallMs();
        return new Page(
                found.getSpansList().stream()
                        .map(span ->
                                Ids.range(found.getPartition(), span, nowMs).build())
                        .toList(),
                next,
                next >= found.getEnd());
    }
}
