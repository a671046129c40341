package io.jofka.node.kafka;

import io.jofka.node.access.AccessTables;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.security.MemoryAccess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Metadata of one node in memory; each change is a new image. */
public final class FakeCluster implements MetadataImages {
    public static final int NODE = 1;

    final MemoryAccess access = new MemoryAccess();

    private volatile Image image = new Image(
            Map.of(), Map.of(KafkaConfig.LISTENER, new NodeImage.Endpoint("127.0.0.1", 9092)), Map.of(), access);

    public record Image(
            Map<String, TopicImage> byName,
            Map<String, NodeImage.Endpoint> endpoints,
            Map<String, Map<String, String>> configs,
            MemoryAccess rules)
            implements BareImage {
        @Override
        public AccessTables access() {
            return rules.tables();
        }

        @Override
        public long index() {
            return byName.size();
        }

        @Override
        public String clusterId() {
            return "test-cluster-id-000000";
        }

        @Override
        public Collection<TopicImage> topics() {
            return new ArrayList<>(new TreeMap<>(byName).values());
        }

        @Override
        public Collection<NodeImage> nodes() {
            return List.of(new NodeImage(
                    NODE,
                    new UUID(1, 1),
                    true,
                    true,
                    false,
                    "",
                    NodeImage.withLevel(endpoints),
                    List.of(new UUID(2, 2))));
        }

        @Override
        public Map<String, Map<String, String>> allNodeConfigs() {
            return configs;
        }
    }

    @Override
    public Image current() {
        return image;
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        return image.index() >= index;
    }

    @Override
    public void onChange(Listener listener) {
        throw new UnsupportedOperationException("the Kafka edge reads images and does not listen");
    }

    synchronized void advertise(String listener, String host, int port) {
        Map<String, NodeImage.Endpoint> endpoints = new TreeMap<>(image.endpoints());
        endpoints.put(listener, new NodeImage.Endpoint(host, port));
        image = new Image(image.byName(), endpoints, image.configs(), access);
    }

    public synchronized TopicImage add(String name, int partitions, Map<String, String> configs) {
        TopicImage before = image.byName().get(name);
        UUID id = before == null ? UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) : before.id();
        return add(name, id, partitions, configs);
    }

    synchronized TopicImage add(String name, UUID id, int partitions, Map<String, String> configs) {
        List<PartitionImage> list = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            list.add(new PartitionImage(i, List.of(NODE), List.of(NODE), List.of(), NODE, 0, 0));
        }

        TopicImage topic = new TopicImage(name, id, false, list, configs, 0, 0);
        Map<String, TopicImage> topics = new TreeMap<>(image.byName());
        topics.put(name, topic);
        image = new Image(topics, image.endpoints(), image.configs(), access);
        return topic;
    }

    /** Puts one partition of a topic into another state. */
    public synchronized void replace(String name, PartitionImage partition) {
        TopicImage topic = image.topic(name).orElseThrow();
        List<PartitionImage> list = new ArrayList<>(topic.partitions());
        list.set(partition.partition(), partition);
        Map<String, TopicImage> topics = new TreeMap<>(image.byName());
        topics.put(name, new TopicImage(name, topic.id(), false, list, topic.configs(), 0, 0));
        image = new Image(topics, image.endpoints(), image.configs(), access);
    }

    synchronized void remove(String name) {
        Map<String, TopicImage> topics = new TreeMap<>(image.byName());
        topics.remove(name);
        image = new Image(topics, image.endpoints(), image.configs(), access);
    }

    public synchronized void configure(String node, Map<String, String> configs) {
        Map<String, Map<String, String>> all = new TreeMap<>(image.configs());
        all.put(node, configs);
        image = new Image(image.byName(), image.endpoints(), all, access);
    }
}
