package io.jofka.node.links.sync;

import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.Sources;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.registry.rest.SchemaImports;
import io.jofka.node.server.Platform;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The services that the parts of this package share. Thread-safe. */
public record LinkContext(
        Platform platform, LinkTable table, Sources sources, GroupCalls groups, SchemaImports schemas) {
    ClusterImage image() {
        return platform.images().current();
    }

    long wallMs() {
        return platform.clock().wallMs();
    }

    Map<SourcePartition, PartitionOffsets> offsetsOf(List<TopicCopy> copies) {
        return offsets(copies.stream().map(TopicCopy::topic).toList());
    }

    /** The offsets of local partitions, wherever their leaders are. Those that do not answer are missing. */
    Map<SourcePartition, PartitionOffsets> offsets(Collection<TopicImage> topics) {
        Map<SourcePartition, TopicPartition> ids = new LinkedHashMap<>();
        topics.forEach(topic -> topic.partitions()
                .forEach(one -> ids.put(
                        new SourcePartition(topic.name(), one.partition()),
                        new TopicPartition(topic.id(), one.partition()))));
        Iterator<Outcome<PartitionOffsets>> outcomes = ParallelLookups.map(
                        true,
                        List.copyOf(ids.values()),
                        id -> platform.partitions().offsets().offsets(id, -1))
                .iterator();
        Map<SourcePartition, PartitionOffsets> found = new HashMap<>();
        for (SourcePartition partition : ids.keySet()) {
            if (outcomes.next() instanceof Outcome.Ok<PartitionOffsets>(PartitionOffsets offsets)) {
                found.put(partition, offsets);
            }
        }
        return found;
    }
}
