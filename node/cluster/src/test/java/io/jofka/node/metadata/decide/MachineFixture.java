package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.NameCluster;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.codec.RecordCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** A machine and the image its decisions have made so far, as a leader would have them. */
public final class MachineFixture {
    private static final long ENGINE_BATCH = 8 << 20;
    private static final long BATCH_HEADER = 61;
    private static final long RECORD_FRAMING = 14;

    final MetadataMachine machine;
    public final List<MetadataRecord> log = new ArrayList<>();
    public MetadataImage image = MetadataImage.empty();
    public long largestDecision;
    private long nextId;

    public MachineFixture(FeatureRules... features) {
        this(MetadataLimits.defaults(), Map.of(), features);
    }

    MachineFixture(MetadataLimits limits) {
        this(limits, Map.of());
    }

    MachineFixture(MetadataLimits limits, Map<String, String> startValues, FeatureRules... features) {
        machine = new MetadataMachine(limits, new EffectiveConfigs(1, startValues), List.of(features));
    }

    /** With nodes 1 to n, each in the rack of the same place in {@code racks}, or none. */
    public MachineFixture nodes(int n, String... racks) {
        run(new NameCluster("cluster-1"));
        for (int id = 1; id <= n; id++) {
            UUID incarnation = new UUID(7, id);
            String rack = id <= racks.length ? racks[id - 1] : "";
            run(RegisterNode.of(
                    image,
                    new NodeImage(
                            id,
                            incarnation,
                            true,
                            true,
                            true,
                            rack,
                            NodeImage.withLevel(Map.of("kafka", new Endpoint("h", 9092))),
                            List.of())));
            run(new FenceNode(id, incarnation, false));
        }
        return this;
    }

    /** Decides a command to its end. */
    public <A> A run(MetadataCommand<A> command) {
        Decision<A> decision = step(command);
        while (decision.unfinished()) {
            decision = step(command);
        }
        return decision.response();
    }

    /** One decision, which one batch of the metadata log holds. */
    <A> Decision<A> step(MetadataCommand<A> command) {
        Decision<A> decision = machine.decide(image, command);
        long bytes = BATCH_HEADER;
        ImageReplay replay = new ImageReplay(image);
        for (MetadataRecord record : decision.records()) {
            replay.replay(record, log.size(), 1);
            log.add(record);
            bytes += RecordCodec.bytes(record).length + RECORD_FRAMING;
        }
        assertThat(command.getClass().getSimpleName(), bytes, is(lessThan(ENGINE_BATCH)));
        image = replay.image();
        largestDecision = Math.max(largestDecision, bytes);
        return decision;
    }

    /** A record that another program has written. */
    public void replay(MetadataRecord record) {
        ImageReplay replay = new ImageReplay(image);
        replay.replay(record, log.size(), 1);
        log.add(record);
        image = replay.image();
    }

    UUID freshId() {
        return new UUID(1, ++nextId);
    }

    public NewTopic topic(String name, int partitions, int replicas) {
        return new NewTopic(name, freshId(), partitions, replicas, Map.of(), Map.of());
    }

    public NewTopic topic(String name, Map<String, String> configs) {
        return new NewTopic(name, freshId(), 1, 1, Map.of(), configs);
    }

    NewTopic assigned(String name, Map<Integer, List<Integer>> assignment) {
        return new NewTopic(name, freshId(), -1, -1, assignment, Map.of());
    }

    public Outcome<CreatedTopic> create(NewTopic topic) {
        return run(new CreateTopics(List.of(topic))).getFirst();
    }

    public Fault rejection(NewTopic topic) {
        return faultOf(create(topic));
    }

    /** The incarnation of every node, for proposals of who is in sync. */
    static Map<Integer, UUID> lives(ClusterImage image) {
        return image.nodes().stream().collect(Collectors.toMap(NodeImage::id, NodeImage::incarnation));
    }

    public static Fault faultOf(Outcome<?> verdict) {
        return switch (verdict) {
            case Outcome.Ok<?>(Object value) -> throw new AssertionError("accepted: " + value);
            case Outcome.Rejected<?>(Fault fault, String detail, String pointer) -> fault;
        };
    }

    public static <T> T accepted(Outcome<T> verdict) {
        return switch (verdict) {
            case Outcome.Ok<T>(T value) -> value;
            case Outcome.Rejected<T>(Fault fault, String detail, String pointer) ->
                throw new AssertionError(fault + ": " + detail);
        };
    }
}
