package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.common.Clock;
import io.jofka.node.consensus.MetadataLog.Committed;
import io.jofka.node.consensus.SimulatedControllers;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.runtime.IsrChanges;
import io.jofka.node.controller.runtime.SimulatedPlane;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.codec.RecordCodec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A quorum of controllers on the first nodes of the simulated cluster, and the production classes that use its log on
 * all nodes. Metadata reaches the nodes late and at different times, responses are lost, and the active controller
 * changes.
 */
final class QuorumController extends ReplicaController implements SimulatedControllers.World {
    private static final long MS = ReplicaWorld.MS;
    private static final int BOOTSTRAP_MS = 20_000;
    /** Time without faults before a disk may be lost: the cluster then stays healthy until the loss is noticed. */
    private static final long HEALTHY_NANOS = 400 * MS;

    private final SimulatedControllers controllers;
    private final Map<Integer, SimulatedPlane> planes = new TreeMap<>();
    /** Committed in-sync replicas, by partition and partition epoch. */
    private final Map<String, List<Integer>> sets = new HashMap<>();

    /** Nodes that will crash during one of their next writes. */
    private final Set<Integer> crashing = new HashSet<>();

    private int lossBefore;
    private UUID lostIncarnation = TOPIC;
    private long unhealthyNanos;
    private int leader = -1;
    private int changes;

    QuorumController(ReplicaWorld world, int partitions, long seed, int nodes) {
        super(world, partitions);
        int voters = nodes == 5 && world.random.nextBoolean() ? 5 : 3;
        controllers = new SimulatedControllers(
                seed,
                IntStream.rangeClosed(1, voters).boxed().toList(),
                IntStream.rangeClosed(1, nodes).boxed().toList(),
                this);
    }

    @Override
    void begin(int minIsr) {
        world.nodes.values().forEach(ReplicaNode::start);
        awaitInBootstrap(
                () -> image().nodes().stream().filter(node -> !node.fenced()).count() == world.nodes.size());
        while (image().topic(TOPIC).isEmpty()) {
            order(topic(minIsr), _ -> {});
            long until = world.now + 200 * MS;
            awaitInBootstrap(() -> image().topic(TOPIC).isPresent() || world.now > until);
        }
        awaitInBootstrap(() -> world.checks.unsettled().isEmpty());
        controllers.lose(world.lossPerMille());
        watch();
    }

    private void awaitInBootstrap(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (world.now > BOOTSTRAP_MS * MS) {
                throw new AssertionError("no cluster: " + image().nodes() + controllers);
            }
            world.runUntil(world.now + 10 * MS);
        }
    }

    // ---------------------------------------------------------------- the quorum

    @Override
    long nextNanos() {
        return controllers.nextNanos();
    }

    @Override
    void run(long nanos) {
        controllers.step(nanos);
    }

    @Override
    public void committed(int term, List<Committed> batch) {
        ImageReplay replay = new ImageReplay(image());
        batch.forEach(one -> replay.replay(RecordCodec.record(one.bytes()), one.index(), term));
        MetadataImage before = image();
        commit(replay.image());
        if (before.topic(TOPIC).isPresent()) {
            for (int p = 0; p < partitions; p++) {
                recordIsr(partition(before, p), partition(p));
            }
        }
        for (NodeImage node : image().nodes()) {
            boolean wasFenced = before.node(node.id()).map(NodeImage::fenced).orElse(true);
            if (node.fenced() && !wasFenced) {
                world.mark(Mark.FENCED);
            }
        }
        noticeLoss();
    }

    /** The controller has noticed a loss when the node is fenced for good, or has registered again. */
    private void noticeLoss() {
        if (lost > 0
                && (isGoneAndFenced(lost)
                        || image().node(lost)
                                .map(NodeImage::incarnation)
                                .filter(lostIncarnation::equals)
                                .isEmpty())) {
            lost = 0;
            world.lose(lossBefore);
        }
    }

    private void recordIsr(PartitionImage before, PartitionImage after) {
        if (before.partitionEpoch() == after.partitionEpoch()) {
            return;
        }
        sets.put(after.partition() + " " + after.partitionEpoch(), after.isr());
        if (before.leader() > 0
                && before.leader() != after.leader()
                && after.isr().contains(before.leader())
                && after.leader() == after.replicas().getFirst()) {
            world.mark(Mark.PREFERRED_LEADER_RESTORED);
        }
    }

    @Override
    public Clock clock(int node) {
        return Objects.requireNonNull(world.nodes.get(node));
    }

    private boolean isRegistered(ReplicaNode node) {
        return image().node(node.id)
                .filter(known -> known.incarnation().equals(node.incarnation))
                .isPresent();
    }

    @Override
    public void ended(int id, boolean power) {
        crashing.remove(id);
        ReplicaNode node = Objects.requireNonNull(world.nodes.get(id));
        if (node.isUp()) {
            world.mark(Mark.CRASHED_WRITING_METADATA);
            if (power) {
                node.losePower();
            } else {
                node.kill();
            }
            world.after((20 + world.random.nextInt(700)) * MS, node::restart);
        }
    }

    /** Tracks the active controller, and when the cluster was last unhealthy. */
    private void watch() {
        int now = controllers.leader();
        if (now > 0 && now != leader) {
            if (leader > 0) {
                world.mark(Mark.CONTROLLER_CHANGED);
                changes++;
            }
            leader = now;
        }
        boolean healthy = !world.isCut() && controllers.areSettled() && now > 0;
        for (ReplicaNode node : world.nodes.values()) {
            healthy &= node.isServing()
                    && isRegistered(node)
                    && image().node(node.id).filter(known -> !known.fenced()).isPresent();
        }
        if (!healthy) {
            unhealthyNanos = world.now;
        }
        // the time since the loss counts too, so this may become true without a commit
        noticeLoss();
        world.after(20 * MS, this::watch);
    }

    // ---------------------------------------------------------------- nodes

    @Override
    void started(ReplicaNode node) {
        UUID incarnation = node.incarnation;
        SimulatedPlane plane = new SimulatedPlane(
                node.id,
                incarnation,
                controllers.log(node.id),
                controllers.net(node.id),
                node,
                (nanos, what) -> node.schedule(incarnation, nanos, what),
                new SimulatedPlane.Setup(300 + world.random.nextInt(3_000), world.rules));
        if (world.planted == ReplicaWorld.Planted.STALE_EPOCHS_ACCEPTED) {
            plane.acceptStaleEpochs();
        }
        planes.put(node.id, plane);
        plane.start(node.registration(), node::open, () -> world.mark(Mark.IMAGE_FROM_CHECKPOINT));
    }

    private SimulatedPlane plane(ReplicaNode node) {
        return Objects.requireNonNull(planes.get(node.id));
    }

    @Override
    void opened(ReplicaBroker broker) {
        SimulatedPlane plane = plane(broker.node());
        plane.images().onChange((before, after) -> broker.learn((MetadataImage) after));
        plane.ready(broker::isHealthy);
    }

    @Override
    void shuttingDown(ReplicaNode node) {
        // a node that led no partition has already ended
        Optional.ofNullable(planes.get(node.id)).ifPresent(SimulatedPlane::leave);
    }

    @Override
    MetadataImages.ControllerContact contact(ReplicaNode node) {
        return plane(node).images().contact();
    }

    @Override
    void propose(ReplicaBroker from, IsrChange change, IsrChanges.Rejection rejection) {
        int changesBefore = changes;
        plane(from.node())
                .isrChanges()
                .propose(
                        id(change.partition()),
                        change.leaderEpoch(),
                        change.partitionEpoch(),
                        change.isr(),
                        change.joining(),
                        (certain, why) -> from.schedule(0, () -> {
                            rejected(change, certain, why, changes > changesBefore);
                            rejection.rejected(certain, why);
                        }));
    }

    private void rejected(IsrChange change, boolean certain, String why, boolean changed) {
        world.mark(certain ? Mark.ISR_CHANGE_REJECTED : Mark.ISR_CHANGE_UNDECIDED);
        if (changed) {
            world.mark(Mark.CONTROLLER_CHANGED_DURING_PROPOSAL);
        }
        List<Integer> next = sets.get(change.partition() + " " + (change.partitionEpoch() + 1));
        if (!certain && next != null && Set.copyOf(next).equals(Set.copyOf(change.isr()))) {
            world.mark(Mark.ANSWER_LOST_AFTER_COMMIT);
        }
        if (why.contains("has been restarted")) {
            world.mark(Mark.EARLIER_INCARNATION_REJECTED);
        }
    }

    @Override
    void paused(ReplicaNode node, long nanos) {
        controllers.pause(node.id, nanos / MS);
    }

    @Override
    void ended(ReplicaNode node, boolean power) {
        if (leader == node.id
                && IntStream.range(0, partitions).anyMatch(p -> partition(p).leader() == node.id)) {
            world.mark(Mark.CONTROLLER_CRASHED_AS_LEADER);
        }
        planes.remove(node.id);
        controllers.crash(node.id, 0, power);
    }

    @Override
    void wiped(ReplicaNode node) {
        controllers.wipe(node.id);
        world.mark(Mark.VOTER_WIPED);
    }

    /** Crashes the process during one of its next writes to the metadata log. */
    void crashDuringWrite(ReplicaNode node, int operations, boolean power) {
        crashing.add(node.id);
        controllers.crash(node.id, operations, power);
    }

    /** The active controller, if a node claims to be it. */
    Optional<ReplicaNode> leader() {
        return Optional.ofNullable(world.nodes.get(controllers.leader()));
    }

    void transferLeadership(int successor) {
        if (controllers.leader() > 0) {
            controllers.transfer(successor);
        }
    }

    // ---------------------------------------------------------------- links

    @Override
    void cut(int from, int to) {
        controllers.cut(from, to);
    }

    @Override
    void healLinks() {
        controllers.heal();
    }

    @Override
    void lose(int perMille) {
        lossBefore = perMille;
        controllers.lose(perMille);
    }

    // ---------------------------------------------------------------- at the end

    @Override
    String unsettled() {
        for (ReplicaNode node : world.nodes.values()) {
            SimulatedPlane plane = planes.get(node.id);
            if (!node.isGone() && (plane == null || plane.image().index() != image().index())) {
                return "node " + node.id + " knows " + (plane == null ? "nothing" : plane.image()) + " of " + image()
                        + controllers;
            }
        }
        return "";
    }

    /** All nodes must have built the same image from the log. */
    @Override
    void verify() {
        controllers.settle();
        List<MetadataRecord> all = ImageRecords.of(image());
        planes.forEach((id, plane) -> {
            if (!ImageRecords.of(plane.image()).equals(all)) {
                throw new AssertionError("node " + id + " has an image that differs from the committed one");
            }
        });
    }

    // ---------------------------------------------------------------- operators

    /** Sends the command through a random node. */
    @Override
    public <A> void order(MetadataCommand<A> command, Consumer<A> done) {
        List<ReplicaNode> up =
                world.nodes.values().stream().filter(ReplicaNode::isUp).toList();
        if (!up.isEmpty()) {
            ReplicaNode node = up.get(world.random.nextInt(up.size()));
            node.schedule(node.incarnation, 0, () -> plane(node).order(command, done));
        }
    }

    // ---------------------------------------------------------------- lost disks

    /** The node must lead nothing: its proposals could be committed after its disk was lost. */
    @Override
    boolean mayLose(int id) {
        return super.mayLose(id)
                && crashing.isEmpty()
                && world.now - unhealthyNanos > HEALTHY_NANOS
                && IntStream.range(0, partitions).noneMatch(p -> partition(p).leader() == id);
    }

    @Override
    void markLost(int id) {
        super.markLost(id);
        lostIncarnation = Objects.requireNonNull(world.nodes.get(id)).incarnation;
        int before = world.lossPerMille();
        world.lose(0);
        lossBefore = before;
    }

    @Override
    public String toString() {
        return controllers.toString();
    }
}
