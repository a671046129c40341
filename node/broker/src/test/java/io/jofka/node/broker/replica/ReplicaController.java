package io.jofka.node.broker.replica;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.runtime.IsrChanges;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The controller as the simulation sees it, and the committed metadata. {@link IdealController} responds immediately,
 * {@link QuorumController} is a quorum on the same nodes.
 */
public abstract class ReplicaController {
    static final UUID TOPIC = new UUID(5, 5);

    private static final long LATE_HEARTBEATS = 500 * ReplicaWorld.MS;

    private static final long REPEAT = 500 * ReplicaWorld.MS;
    private static final Map<String, String> WITHOUT_LOST_NODE =
            new TreeMap<>(Map.of("min.insync.replicas", "1", "max.message.bytes", "1000000"));

    private static final List<Map.Entry<String, List<String>>> SETTINGS = List.of(
            Map.entry("min.insync.replicas", List.of("1", "2", "3")),
            Map.entry("cleanup.policy", List.of("compact", "delete", "compact,delete")),
            Map.entry("min.cleanable.dirty.ratio", List.of("0", "0.5")),
            Map.entry("segment.ms", List.of("100", "604800000")),
            Map.entry("message.timestamp.type", List.of("CreateTime", "LogAppendTime")),
            Map.entry("max.message.bytes", List.of("100", "1000000")));

    final ReplicaWorld world;
    final int partitions;
    private MetadataImage image = MetadataImage.empty();
    /** The last image before the topic was deleted, or the current one. */
    private MetadataImage withTopic = image;
    /** The node whose loss the controller has not noticed yet, or 0. Until then, a second fault would lose records. */
    int lost;

    private long lostNanos;

    ReplicaController(ReplicaWorld world, int partitions) {
        this.world = world;
        this.partitions = partitions;
    }

    // ---------------------------------------------------------------- what is committed

    final MetadataImage image() {
        return image;
    }

    public final PartitionImage partition(int partition) {
        return partition(withTopic, partition);
    }

    static PartitionImage partition(MetadataImage image, int partition) {
        return image.topic(TOPIC).orElseThrow().partitions().get(partition);
    }

    public static TopicPartition id(int partition) {
        return new TopicPartition(TOPIC, partition);
    }

    /** Makes this image the committed one. */
    final void commit(MetadataImage next) {
        MetadataImage before = image;
        image = next;
        if (next.topic(TOPIC).isPresent()) {
            withTopic = next;
        }
        if (world.feature.isPresent()) {
            world.feature.get().committed(before, next);
        } else if (before.topic(TOPIC).isPresent()) {
            for (int p = 0; p < partitions; p++) {
                world.checks.changed(partition(before, p), partition(image, p));
            }
        }
    }

    // ---------------------------------------------------------------- time

    /** Time of the controller's next event, which is not in the world's queue. */
    long nextNanos() {
        return Long.MAX_VALUE;
    }

    /** Runs the controller's events up to this time. */
    void run(long nanos) {
        // no events of its own
    }

    // ---------------------------------------------------------------- nodes

    /** Creates the cluster and its topic, and starts the nodes. */
    abstract void begin(int minIsr);

    final CreateTopics topic(int minIsr) {
        Map<Integer, List<Integer>> assignment = new TreeMap<>();
        for (int p = 0; p < partitions; p++) {
            assignment.put(p, nodes(p));
        }
        Map<String, String> configs = Map.of(
                "min.insync.replicas",
                Integer.toString(minIsr),
                "durability",
                world.forced ? "forced" : "replicated",
                "segment.ms",
                world.hasDamage ? "100" : "604800000");
        return new CreateTopics(List.of(new NewTopic("t", TOPIC, -1, -1, assignment, configs)));
    }

    /** Called when a process has started: it registers, then opens its partitions. */
    abstract void started(ReplicaNode node);

    /** Called when a broker has opened its partitions. */
    abstract void opened(ReplicaBroker broker);

    /** Called when a node begins a clean shutdown. */
    abstract void shuttingDown(ReplicaNode node);

    abstract void propose(ReplicaBroker from, IsrChange change, IsrChanges.Rejection rejection);

    /** Whether the image of a node may be outdated. */
    abstract MetadataImages.ControllerContact contact(ReplicaNode node);

    void paused(ReplicaNode node, long nanos) {
        // the node queues its messages itself
    }

    void ended(ReplicaNode node, boolean power) {
        // the controller does not run on the node
    }

    void wiped(ReplicaNode node) {
        // the controller does not run on the node
    }

    // ---------------------------------------------------------------- links

    void cut(int from, int to) {
        // uses only the links of the world
    }

    void healLinks() {
        // uses only the links of the world
    }

    void lose(int perMille) {
        // uses only the links of the world
    }

    // ---------------------------------------------------------------- at the end

    /** Which node has outdated metadata; empty if none has. */
    String unsettled() {
        return "";
    }

    void verify() {
        // the log cannot fail
    }

    // ---------------------------------------------------------------- operators

    public abstract <A> void order(MetadataCommand<A> command, Consumer<A> done);

    /** Consecutive nodes for the replicas of a partition. */
    private List<Integer> nodes(int first) {
        List<Integer> on = new ArrayList<>();
        for (int r = 0; r < world.replicas; r++) {
            on.add(1 + (first + r) % world.nodes.size());
        }
        return on;
    }

    /** Moves a partition to other replicas, or cancels the reassignment in progress. */
    final void move(int partition) {
        boolean cancel = partition(partition).isMoving() && world.random.nextBoolean();
        Optional<List<Integer>> target =
                cancel ? Optional.empty() : Optional.of(nodes(world.random.nextInt(world.nodes.size())));
        order(new MoveReplicas(List.of(new Move(new TopicPartition(TOPIC, partition), target))), verdict -> {
            if (cancel && verdict.getFirst() instanceof Outcome.Ok<List<Integer>>) {
                world.mark(ReplicaWorld.Mark.MOVE_CANCELLED);
            }
        });
    }

    /** Changes a setting of the topic, as an operator may at any time. */
    final void reconfigure() {
        Map.Entry<String, List<String>> setting = SETTINGS.get(world.random.nextInt(SETTINGS.size()));
        set(
                setting.getKey(),
                setting.getValue().get(world.random.nextInt(setting.getValue().size())));
    }

    public final void set(String key, String value) {
        ConfigOp op = new ConfigOp(ConfigOp.Kind.SET, key, value);
        order(new AlterConfigs(List.of(new ConfigChange(true, "t", List.of(op), Optional.empty()))), _ -> {});
    }

    /**
     * Lets producers continue without the lost node, and cancels reassignments to it. Repeated until the end, since
     * commands can be lost, and earlier ones can arrive late.
     */
    final void continueWithoutLostNode() {
        Map<String, String> configs = withTopic.topic(TOPIC).orElseThrow().configs();
        for (Map.Entry<String, String> wanted : WITHOUT_LOST_NODE.entrySet()) {
            if (!wanted.getValue().equals(configs.get(wanted.getKey()))) {
                set(wanted.getKey(), wanted.getValue());
            }
        }
        for (int p = 0; p < partitions; p++) {
            if (partition(p).adding().stream().anyMatch(this::isGone)) {
                order(new MoveReplicas(List.of(new Move(new TopicPartition(TOPIC, p), Optional.empty()))), _ -> {});
            }
        }
        world.after(REPEAT, this::continueWithoutLostNode);
    }

    /** Whether no replica can commit records alone. */
    final boolean hasTwoRequiredReplicas() {
        return "2".equals(image.topic(TOPIC).orElseThrow().configs().get("min.insync.replicas"));
    }

    final boolean isGone(int id) {
        ReplicaNode node = world.nodes.get(id);
        return node != null && node.isGone();
    }

    final void drain(int node, boolean draining) {
        order(new DrainNode(node, draining), _ -> {});
    }

    // ---------------------------------------------------------------- lost disks

    /** Whether the controller has not noticed yet that a disk or node was lost. */
    final boolean hasUnnoticedLoss() {
        return lost > 0;
    }

    /**
     * Whether a node may lose its disk or unflushed data. Each of its partitions needs another in-sync replica that is
     * healthy and stays so until the loss is noticed, and that reaches the leader, which would otherwise remove it from
     * the in-sync replicas. Nothing is guaranteed beyond that.
     */
    boolean mayLose(int id) {
        for (int p = 0; p < partitions; p++) {
            PartitionImage state = partition(p);
            boolean safe = state.isr().stream()
                    .anyMatch(other -> other != id && isHealthy(other) && world.reach(other, state.leader()));
            if (state.replicas().contains(id) && (!safe || state.isMoving())) {
                return false;
            }
        }
        return lost == 0;
    }

    void markLost(int id) {
        lost = id;
        lostNanos = world.now;
    }

    /** Whether a permanently lost node is fenced, and no late heartbeat can bring it online again. */
    final boolean isGoneAndFenced(int id) {
        return isGone(id)
                && world.now - lostNanos > LATE_HEARTBEATS
                && image.node(id).filter(NodeImage::fenced).isPresent();
    }

    private boolean isHealthy(int id) {
        ReplicaNode node = world.nodes.get(id);
        return node != null
                && node.isServing()
                && !world.isIsolated(id)
                && image.node(id)
                        .filter(n -> !n.fenced() && n.incarnation().equals(node.incarnation))
                        .isPresent();
    }
}
