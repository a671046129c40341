package io.jofka.node.controller.runtime;

import io.jofka.node.common.EventSink;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.consensus.KafkaRaftMetadataLog;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.sim.AdvancingClock;
import io.jofka.node.storage.disk.NioDisk;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A node's metadata side on the real engine and disk, for tests. */
record Plane(MetadataPlane plane, List<String> events, List<Throwable> faults, AdvancingClock clock)
        implements AutoCloseable {
    static Plane start(Path directory) throws Exception {
        return start(MetadataPlaneConfig.defaults(directory.resolve("metadata"), 1));
    }

    static Plane start(MetadataPlaneConfig config) throws Exception {
        AdvancingClock clock = new AdvancingClock();
        List<String> events = new CopyOnWriteArrayList<>();
        List<Throwable> faults = new CopyOnWriteArrayList<>();
        SecureRandomSource seed = new SecureRandomSource();
        EventSink sink = (type, message, details) -> events.add(type);
        MetadataPlane plane = new MetadataPlane(
                config,
                new KafkaRaftMetadataLog(config.raft(), new io.jofka.node.common.NoNetwork(), clock, seed),
                new NoNetwork(),
                new NioDisk(),
                new NodeContext(1, clock, seed, sink, new SimpleMeterRegistry()),
                sink,
                (what, cause) -> faults.add(cause));
        plane.start();
        plane.register(Map.of("kafka", new Endpoint("localhost", 9092))).get(20, TimeUnit.SECONDS);
        return new Plane(plane, events, faults, clock);
    }

    static MetadataPlaneConfig withSnapshotBytes(Path directory, long snapshotBytes) {
        MetadataPlaneConfig standard = MetadataPlaneConfig.defaults(directory.resolve("metadata"), 1);
        return new MetadataPlaneConfig(
                standard.raft(),
                standard.rack(),
                standard.broker(),
                standard.controller(),
                standard.singleNode(),
                standard.logDirectories(),
                standard.startConfigs(),
                standard.limits(),
                standard.maxWaiting(),
                snapshotBytes,
                standard.snapshotIntervalMs(),
                standard.producerIdBlock(),
                standard.startTimeoutMs(),
                standard.heartbeats(),
                standard.features());
    }

    static TopicSpec spec(String name, int partitions, Map<String, String> configs) {
        return new TopicSpec(name, partitions, 1, Map.of(), configs);
    }

    CreatedTopic create(String name, int partitions, Map<String, String> configs) throws Exception {
        AdminResult<CreatedTopic> response = plane.topics()
                .createTopics(List.of(spec(name, partitions, configs)), false, 60_000)
                .get(60, TimeUnit.SECONDS);
        return switch (response.outcomes().getFirst()) {
            case Outcome.Ok<CreatedTopic>(CreatedTopic made) -> made;
            case Outcome.Rejected<CreatedTopic> no -> throw new AssertionError(no.fault() + ": " + no.detail());
        };
    }

    long block() throws Exception {
        return plane.producerIds().nextBlock().get(60, TimeUnit.SECONDS).firstId();
    }

    int leaderEpoch(String topic, int partition) {
        return plane.images()
                .current()
                .topic(topic)
                .orElseThrow()
                .partitions()
                .get(partition)
                .leaderEpoch();
    }

    /** All topics without what a new life of the node changes. */
    List<String> describe() {
        return plane.images().current().topics().stream()
                .map(topic -> topic.name() + topic.id() + topic.configs()
                        + topic.partitions().size() + " " + topic.createdIndex() + " " + topic.changedIndex())
                .toList();
    }

    @Override
    public void close() {
        clock.resume();
        plane.close();
    }
}
