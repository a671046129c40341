package io.jofka.node.metadata;

import io.jofka.node.access.AccessTables;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** An image for tests, which say what topics it has, and perhaps nodes and settings; all else follows from these. */
public interface BareImage extends ClusterImage {
    @Override
    default int term() {
        return 1;
    }

    @Override
    default String clusterId() {
        return "cluster";
    }

    @Override
    default Optional<TopicImage> topic(String name) {
        return topics().stream().filter(topic -> topic.name().equals(name)).findFirst();
    }

    @Override
    default Optional<TopicImage> topic(UUID id) {
        return topics().stream().filter(topic -> topic.id().equals(id)).findFirst();
    }

    @Override
    default int partitionCount() {
        return topics().stream().mapToInt(topic -> topic.partitions().size()).sum();
    }

    @Override
    default Collection<NodeImage> nodes() {
        return List.of();
    }

    @Override
    default Optional<NodeImage> node(int id) {
        return nodes().stream().filter(node -> node.id() == id).findFirst();
    }

    @Override
    default Map<String, String> nodeConfigs(String nodeId) {
        return allNodeConfigs().getOrDefault(nodeId, Map.of());
    }

    @Override
    default AccessTables access() {
        return AccessTables.EMPTY;
    }

    @Override
    default int metadataLevel() {
        return 1;
    }

    @Override
    default Map<String, Map<String, String>> allNodeConfigs() {
        return Map.of();
    }

    @Override
    default FeatureTable table(String name) {
        return FeatureTable.EMPTY;
    }
}
