package io.jofka.node.links.sync;

import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.Sources;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.NodeReport;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.LinkedQueues;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.registry.rest.SchemaImports;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The services that the parts of this package share. Thread-safe. */
public record LinkContext(
        Platform platform,
        LinkTable table,
        Sources sources,
        GroupCalls groups,
        SchemaImports schemas,
        LinkedQueues queues,
        Supplier<NodeReport> ownReport) {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    ClusterImage image() {
        return platform.images().current();
    }

    long wallMs() {
        return platform.clock().wallMs();
    }

    List<TopicCopy> copies(LinkRow link, Predicate<TopicCopy> condition) {
        return LinkRows.copies(image(), link.getName()).stream()
                .filter(condition)
                .toList();
    }

    /** Repeats an attempt until it is done or the time is up, and returns its last result. */
    <T> T poll(long waitMs, Supplier<T> attempt, Predicate<T> isDone) {
        long deadlineNanos = platform.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        while (true) {
            T result = attempt.get();
            long leftNanos = deadlineNanos - platform.clock().nanos();
            if (isDone.test(result) || leftNanos <= 0 || Thread.currentThread().isInterrupted()) {
                return result;
            }
            LockSupport.parkNanos(Math.min(POLL_NANOS, leftNanos));
        }
    }

    /** Whether a copy with open transactions has none from these producers. Their markers must be replicated, and its leader must answer. */
    boolean hasMarkers(SourcePartition partition, Set<Long> producers) {
        var id = image().topic(partition.topic()).map(topic -> new TopicPartition(topic.id(), partition.number()));
        var open = id.map(platform.partitions().replicas()::producers).orElse(List.of());
        return !open.isEmpty()
                && open.stream().noneMatch(one -> producers.contains(one.producerId()))
                && platform.partitions().offsets().offsets(id.orElseThrow(), -1)
                        instanceof Outcome.Ok<PartitionOffsets>(var log)
                && log.highWatermark() == log.logEndOffset();
    }

    Map<SourcePartition, PartitionOffsets> offsetsOf(List<TopicCopy> copies) {
        return offsets(copies.stream().map(TopicCopy::topic).toList());
    }

    /** The offsets of local partitions, wherever their leaders are. Those that do not answer are missing. */
    Map<SourcePartition, PartitionOffsets> offsets(Collection<TopicImage> topics) {
        Map<SourcePartition, PartitionOffsets> found = new HashMap<>();
        List<TopicPartition> ids = new ArrayList<>();
        topics.forEach(topic ->
                topic.partitions().forEach(one -> ids.add(new TopicPartition(topic.id(), one.partition()))));
        var service = platform.partitions().offsets();
        var outcomes =
                ParallelLookups.map(true, ids, id -> service.offsets(id, -1)).iterator();
        topics.forEach(topic -> topic.partitions().forEach(one -> {
            if (outcomes.next() instanceof Outcome.Ok<PartitionOffsets>(PartitionOffsets offsets)) {
                found.put(new SourcePartition(topic.name(), one.partition()), offsets);
            }
        }));
        return found;
    }
}
