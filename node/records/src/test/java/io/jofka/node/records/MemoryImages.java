package io.jofka.node.records;

import io.jofka.node.access.AccessTables;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionCounts;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Metadata that a test writes by hand. */
public final class MemoryImages implements MetadataImages {
    /** Where all partitions are: internal topics wait for a node to be put on. */
    private static final NodeImage NODE =
            new NodeImage(1, new UUID(0, 1), true, true, false, "", NodeImage.withLevel(Map.of()), List.of());

    private volatile Map<String, TopicImage> topics = Map.of();
    private volatile Map<String, String> clusterConfigs = Map.of();
    private volatile FeatureTable partitionCounts = FeatureTable.EMPTY;
    private volatile long index = 1;

    /** Creates the topic, or replaces its partitions and configuration. */
    public synchronized TopicImage topic(String name, int partitions, Map<String, String> configs) {
        TopicImage old = topics.get(name);
        List<PartitionImage> list = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            list.add(new PartitionImage(i, List.of(1), List.of(1), List.of(), 1, 1, 1));
        }
        UUID id = old == null ? UUID.randomUUID() : old.id();
        TopicImage image = new TopicImage(name, id, name.startsWith("__"), List.copyOf(list), configs, index, index);
        Map<String, TopicImage> next = new TreeMap<>(topics);
        next.put(name, image);
        topics = next;
        index++;
        return image;
    }

    /** Adds partitions, and remembers the earlier count as the controller does. */
    public synchronized void grow(String name, int partitions) {
        TopicImage old = current().topic(name).orElseThrow();
        var change = PartitionCounts.ofGrowth(current(), old);
        partitionCounts = partitionCounts.with(change.revision(), change.rows());
        topic(name, partitions, old.configs());
    }

    /** Sets the dynamic configuration of all nodes. */
    synchronized void clusterConfigs(Map<String, String> configs) {
        clusterConfigs = configs;
        index++;
    }

    public synchronized void remove(String name) {
        Map<String, TopicImage> next = new TreeMap<>(topics);
        next.remove(name);
        topics = next;
        index++;
    }

    @Override
    public ClusterImage current() {
        Map<String, TopicImage> now = topics;
        Map<String, String> configs = clusterConfigs;
        long at = index;
        return new ClusterImage() {
            @Override
            public long index() {
                return at;
            }

            @Override
            public int term() {
                return 1;
            }

            @Override
            public String clusterId() {
                return "test";
            }

            @Override
            public Optional<TopicImage> topic(String name) {
                return Optional.ofNullable(now.get(name));
            }

            @Override
            public Optional<TopicImage> topic(UUID id) {
                return now.values().stream().filter(t -> t.id().equals(id)).findFirst();
            }

            @Override
            public Collection<TopicImage> topics() {
                return now.values();
            }

            @Override
            public int partitionCount() {
                return now.values().stream()
                        .mapToInt(t -> t.partitions().size())
                        .sum();
            }

            @Override
            public Collection<NodeImage> nodes() {
                return List.of(NODE);
            }

            @Override
            public Optional<NodeImage> node(int id) {
                return id == NODE.id() ? Optional.of(NODE) : Optional.empty();
            }

            @Override
            public Map<String, String> nodeConfigs(String nodeId) {
                return nodeId.isEmpty() ? configs : Map.of();
            }

            @Override
            public AccessTables access() {
                return AccessTables.EMPTY;
            }

            @Override
            public FeatureTable table(String name) {
                return name.equals(PartitionCounts.TABLE) ? partitionCounts : FeatureTable.EMPTY;
            }

            @Override
            public int metadataLevel() {
                return 1;
            }

            @Override
            public Map<String, Map<String, String>> allNodeConfigs() {
                return Map.of("", configs);
            }
        };
    }

    @Override
    public boolean await(long wanted, int timeoutMs) {
        return index >= wanted;
    }

    @Override
    public void onChange(Listener listener) {
        throw new UnsupportedOperationException("no test needs it");
    }
}
