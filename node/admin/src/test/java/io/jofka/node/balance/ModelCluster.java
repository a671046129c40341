package io.jofka.node.balance;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;

import io.jofka.api.model.BalanceStatus;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedSeed;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The real controller and balancer over brokers that copy at random speed. Checks each automatic move. */
final class ModelCluster implements BalancedCluster {
    static final BalanceConfig CONFIG = new BalanceConfig("default", 30_000, 900_000, 1 << 20, 90);

    /** Tests write the rows of tiered topics themselves. */
    private static final FeatureRules NO_TIER_RULES = new FeatureRules() {
        @Override
        public String table() {
            return TierTables.STATE;
        }
    };

    final MachineFixture kit = new MachineFixture(NO_TIER_RULES).nodes(0);
    final List<String> events = new ArrayList<>();
    final Set<Integer> withoutStore = new HashSet<>();

    /** Bytes that brokers can hold; the others have no limit. */
    final Map<Integer, Long> capacities = new HashMap<>();

    /** Bytes of each partition, by topic; the others have one. */
    final Map<String, Long> sizes = new HashMap<>();

    /** Brokers whose replicas never get in sync. */
    final Set<Integer> slow = new HashSet<>();

    /** Where operators have put partitions. */
    final Map<TopicPartition, List<Integer>> pinned = new LinkedHashMap<>();

    /** Runs between the balancer's decision and the controller's. */
    Consumer<Move> race = _ -> {};

    boolean progresses;
    int moves;
    int copies;

    private final Random random;
    private final SimulatedClock clock = new SimulatedClock();
    private Balancer active = balancer();
    private Balancer standby = balancer();

    ModelCluster(Random random) {
        this.random = random;
    }

    private Balancer balancer() {
        return new Balancer(
                new NodeContext(
                        1, clock, new SimulatedSeed(1), (type, _, _) -> events.add(type), new SimpleMeterRegistry()),
                CONFIG,
                this);
    }

    /** The active controller restarts. */
    void elect() {
        active = standby;
        standby = balancer();
    }

    void start(int id, String rack) {

        UUID life = new UUID(id, kit.image.index());
        kit.run(RegisterNode.of(
                kit.image, new NodeImage(id, life, true, false, true, rack, NodeImage.withLevel(Map.of()), List.of())));
        kit.run(new FenceNode(id, life, false));
    }

    void stop(int id) {
        kit.run(new FenceNode(id, node(id).incarnation(), true));
    }

    NodeImage node(int id) {
        return kit.image.node(id).orElseThrow();
    }

    BalanceStatus status() {
        return active.status().orElseThrow();
    }

    Map<TopicPartition, PartitionImage> partitions() {
        Map<TopicPartition, PartitionImage> all = new LinkedHashMap<>();
        for (TopicImage topic : kit.image.topics()) {
            topic.partitions()
                    .forEach(partition -> all.put(new TopicPartition(topic.id(), partition.partition()), partition));
        }
        return all;
    }

    int replicasOn(int node) {
        return kit.image.load(node).replicas();
    }

    void run(int seconds) {
        for (int passed = 0; passed < seconds; passed += 10) {
            clock.advanceMs(10_000);
            partitions().forEach(this::replicate);
            standby.tick(kit.image, false);
            active.tick(kit.image, true);
        }
        pinned.forEach((id, nodes) ->
                assertThat("pinned", kit.image.partition(id).orElseThrow().target(), is(nodes)));
    }

    void runUntilBalanced() {
        run(40);
        for (int i = 0; i < 500 && !status().state().equals("balanced"); i++) {
            run(10);
        }
        assertThat(status().toString(), status().state(), is("balanced"));
    }

    private void replicate(TopicPartition id, PartitionImage partition) {
        if (partition.leader() < 0
                || partition.isr().size() == partition.replicas().size()) {
            return;
        }
        Map<Integer, UUID> isr = new TreeMap<>();
        for (int replica : partition.replicas()) {
            if (!node(replica).fenced()
                    && (partition.isr().contains(replica) || (!slow.contains(replica) && random.nextBoolean()))) {
                isr.put(replica, node(replica).incarnation());
            }
        }
        if (!partition.isr().containsAll(isr.keySet())) {
            var change = new MetadataCommand.IsrChange(
                    id.topicId(),
                    id.partition(),
                    partition.leaderEpoch(),
                    partition.partitionEpoch(),
                    List.copyOf(isr.keySet()),
                    isr);
            kit.run(new MetadataCommand.AlterIsr(
                    partition.leader(), node(partition.leader()).incarnation(), List.of(change)));
        }
    }

    void moveByHand(TopicPartition id, List<Integer> nodes) {
        if (kit.run(new MoveReplicas(List.of(new Move(id, Optional.of(nodes))))).getFirst() instanceof Outcome.Ok<?>) {
            pinned.put(id, nodes);
        }
    }

    void pin(TopicPartition id) {
        String topic = kit.image.topic(id.topicId()).orElseThrow().name();
        kit.run(new MetadataCommand.PinPartitions(topic, OptionalInt.of(id.partition()), true));
        pinned.put(id, kit.image.partition(id).orElseThrow().target());
    }

    void releaseAll() {
        kit.image
                .topics()
                .forEach(topic -> kit.run(new MetadataCommand.PinPartitions(topic.name(), OptionalInt.empty(), false)));
        pinned.clear();
    }

    @Override
    public List<Outcome<List<Integer>>> submit(List<Move> submitted) {
        ClusterImage decidedOn = kit.image;
        submitted.forEach(race);
        ClusterImage before = kit.image;
        var outcomes = kit.run(new MoveReplicas(submitted, MoveReplicas.Origin.AUTOMATIC));
        for (int i = 0; i < submitted.size(); i++) {
            Move move = submitted.get(i);
            if (outcomes.get(i) instanceof Outcome.Ok<?> && move.target().isPresent()) {
                check(
                        before.partition(move.partition()).orElseThrow(),
                        kit.image.partition(move.partition()).orElseThrow(),
                        before.index() > decidedOn.index(),
                        before.topic(move.partition().topicId()).orElseThrow().internal());
            }
        }
        return outcomes;
    }

    private void check(PartitionImage before, PartitionImage after, boolean raced, boolean mayGrow) {
        moves++;
        copies += after.adding().size();
        assertThat("overwrites a move", before.isMoving(), is(false));
        assertThat(before.leader(), is(not(-1)));
        assertThat(after.target(), hasSize(mayGrow ? 3 : before.replicas().size()));
        after.adding().stream()
                .filter(capacities::containsKey)
                .forEach(to -> assertThat(
                        "fits",
                        bytesOn(to, PartitionImage::replicas),
                        lessThanOrEqualTo(capacities.getOrDefault(to, 0L))));
        if (after.target().stream().anyMatch(id -> after.isr().contains(id) && node(id).isUsable())) {
            assertThat("a replica that stays leads", after.target(), hasItem(after.leader()));
        }
        assertThat(after.isr(), hasSize(before.isr().size()));
        List<Integer> inSync = after.target().stream()
                .filter(id -> after.isr().contains(id) || after.adding().contains(id))
                .toList();
        assertThat(inSync.size(), greaterThanOrEqualTo(before.isr().size()));
        assertThat(racks(inSync), greaterThanOrEqualTo(racks(before.isr())));
        for (int to : raced ? List.<Integer>of() : after.adding()) {
            assertThat(
                    partitions().values().stream()
                            .filter(other ->
                                    other.leader() >= 0 && other.adding().contains(to))
                            .count(),
                    lessThanOrEqualTo(4L));
        }
    }

    int racks(List<Integer> nodes) {
        return (int) nodes.stream()
                .map(id -> node(id).rack().isEmpty() ? "node " + id : node(id).rack())
                .distinct()
                .count();
    }

    @Override
    public Map<Integer, Long> freeBytes(ClusterImage image) {
        Map<Integer, Long> free = new HashMap<>();
        image.nodes()
                .forEach(node -> free.put(
                        node.id(),
                        capacities.containsKey(node.id())
                                ? capacities.get(node.id()) - bytesOn(node.id(), PartitionImage::isr)
                                : Long.MAX_VALUE));
        return free;
    }

    private long bytesOn(int node, Function<PartitionImage, List<Integer>> holders) {
        return partitions().entrySet().stream()
                .filter(partition -> holders.apply(partition.getValue()).contains(node))
                .mapToLong(partition -> size(partition.getKey()))
                .sum();
    }

    private long size(TopicPartition id) {
        return sizes.getOrDefault(kit.image.topic(id.topicId()).orElseThrow().name(), 1L);
    }

    @Override
    public Set<Integer> brokersWithoutStore(ClusterImage image) {
        return Set.copyOf(withoutStore);
    }

    @Override
    public Map<TopicPartition, Long> sizes(List<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(id -> id, this::size));
    }

    void configure(String topic, String key, String value) {
        var set = new MetadataCommand.ConfigOp(MetadataCommand.ConfigOp.Kind.SET, key, value);
        kit.run(new MetadataCommand.AlterConfigs(
                List.of(new MetadataCommand.ConfigChange(true, topic, List.of(set), Optional.empty()))));
    }

    @Override
    public Map<TopicPartition, Long> progress(Map<TopicPartition, PartitionImage> moving) {
        return moving.keySet().stream().collect(Collectors.toMap(id -> id, _ -> progresses ? clock.wallMs() : 0));
    }
}
