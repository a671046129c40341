package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.sim.SimulatedDisk.Operation;
import java.util.ArrayList;
import java.util.List;

/** Faults, and the actions of operators. Each seed has its own selection of kinds. */
public final class ReplicaFaults {
    private static final long MS = ReplicaWorld.MS;

    private enum Kind {
        STOP,
        STOP_ALL,
        PAUSE,
        CUT_LINK,
        ISOLATE,
        LOSE_DISK,
        FAIL_DISK,
        SHUT_DOWN,
        DRAIN,
        MOVE,
        CHANGE_CLOCK,
        SUSPEND_MACHINE,
        FAIL_READS,
        FILL_DISK,
        RECONFIGURE,
        STOP_PERMANENTLY,
        /** From here on only with a quorum of controllers. */
        STOP_CONTROLLER,
        TRANSFER_CONTROLLER,
        CRASH_DURING_WRITE;

        /** Whether the fault leaves all replicas and their files where they are. */
        boolean keepsFiles() {
            return compareTo(LOSE_DISK) < 0 || this == SHUT_DOWN || this == DRAIN;
        }

        boolean isOfQuorum() {
            return compareTo(STOP_CONTROLLER) >= 0;
        }
    }

    private final ReplicaWorld world;
    private final List<ReplicaNode> nodes;
    private final List<Kind> kinds = new ArrayList<>();
    private final int pace;
    private boolean ending;

    public ReplicaFaults(ReplicaWorld world) {
        this.world = world;
        this.nodes = List.copyOf(world.nodes.values());
        this.pace = 50 + world.random.nextInt(300);
        for (Kind kind : Kind.values()) {
            if ((!kind.isOfQuorum() || world.controller instanceof QuorumController) && world.random.nextInt(3) > 0) {
                kinds.add(kind);
            }
        }
        kinds.removeIf(kind -> world.hasDamage && !kind.keepsFiles());
        kinds.removeIf(kind -> world.feature.isPresent() && kind == Kind.RECONFIGURE);
        next();
    }

    /** Stops causing faults, and repairs everything. */
    public void end() {
        ending = true;
        world.lose(0);
        world.healLinks();
        nodes.forEach(ReplicaNode::healDisk);
        nodes.stream().filter(ReplicaNode::isFailing).forEach(ReplicaNode::kill);
        nodes.forEach(ReplicaNode::resume);
        nodes.forEach(ReplicaNode::restart);
        nodes.forEach(node -> world.controller.drain(node.id, false));
        if (!world.hasDamage) {
            world.controller.continueWithoutLostNode();
        }
    }

    private void next() {
        world.after((30 + world.random.nextInt(pace)) * MS, () -> {
            if (!ending) {
                if (world.random.nextInt(4) == 0) {
                    world.healLinks();
                } else if (!kinds.isEmpty() && !world.controller.hasUnnoticedLoss()) {
                    fault(kinds.get(world.random.nextInt(kinds.size())), nodes.get(world.random.nextInt(nodes.size())));
                }
                next();
            }
        });
    }

    private long randomDelay() {
        return (20 + world.random.nextInt(700)) * MS;
    }

    private void fault(Kind kind, ReplicaNode node) {
        switch (kind) {
            case STOP -> stop(node);
            case STOP_ALL -> {
                world.mark(Mark.ALL_STOPPED);
                nodes.forEach(this::stop);
            }
            case PAUSE -> {
                if (node.isServing()) {
                    long nanos = randomDelay();
                    node.pause(nanos);
                    world.after(nanos, node::resume);
                }
            }
            case CUT_LINK -> world.cut(node.id, world.random.nextInt(nodes.size() + 1));
            case ISOLATE -> world.isolate(node.id);
            case LOSE_DISK -> loseDisk(node);
            case FAIL_DISK -> {
                if (node.isServing()) {
                    node.failDisk(world.random.nextBoolean() ? Operation.FORCE : Operation.WRITE);
                    world.after(400 * MS + randomDelay(), () -> stopFailed(node));
                }
            }
            case SHUT_DOWN -> {
                if (node.isServing()) {
                    node.shutDown();
                    world.after(400 * MS + randomDelay(), node::restart);
                }
            }
            case DRAIN -> {
                world.controller.drain(node.id, true);
                world.after(randomDelay(), () -> world.controller.drain(node.id, false));
            }
            case MOVE -> world.controller.move(world.random.nextInt(world.checks.partitions()));
            case STOP_CONTROLLER -> quorum().leader().ifPresent(this::stop);
            case TRANSFER_CONTROLLER -> quorum().transferLeadership(node.id);
            case CRASH_DURING_WRITE -> {
                if (node.isUp()) {
                    quorum().crashDuringWrite(
                                    node, world.random.nextInt(12), world.forced && world.random.nextBoolean());
                }
            }
            case SUSPEND_MACHINE -> {
                if (node.isServing()) {
                    long nanos = randomDelay();
                    node.sleep(nanos);
                    world.after(nanos, node::resume);
                }
            }
            case FAIL_READS -> {
                if (node.isServing()) {
                    world.mark(Mark.READ_FAILED);
                    node.failReads();
                    repairLater(node);
                }
            }
            case FILL_DISK -> {
                if (node.isServing()) {
                    world.mark(Mark.DISK_FULL);
                    node.fill(world.random.nextInt(1_000));
                    repairLater(node);
                }
            }
            case RECONFIGURE -> {
                world.mark(Mark.RECONFIGURED);
                world.controller.reconfigure();
            }
            case STOP_PERMANENTLY -> {
                if (node.isUp() && nodes.stream().noneMatch(ReplicaNode::isGone) && world.controller.mayLose(node.id)) {
                    world.mark(Mark.STOPPED_PERMANENTLY);
                    world.controller.markLost(node.id);
                    node.stopPermanently();
                }
            }
            case CHANGE_CLOCK -> node.wallOffsetMs = (world.random.nextInt(80) - 40) * 60_000L;
        }
    }

    /** Repairs the disk later, unless the faults have ended: damage caused after that must stay. */
    private void repairLater(ReplicaNode node) {
        world.after(randomDelay(), () -> {
            if (!ending) {
                node.healDisk();
            }
        });
    }

    private QuorumController quorum() {
        return (QuorumController) world.controller;
    }

    /** Kills the process or, if acknowledged records are flushed, possibly cuts the power. */
    private void stop(ReplicaNode node) {
        if (node.isUp()) {
            if (world.forced && world.random.nextBoolean()) {
                node.losePower();
            } else {
                node.kill();
            }
            world.after(randomDelay(), node::restart);
        }
    }

    /** An operator repairs the failed disk and restarts the node. */
    private void stopFailed(ReplicaNode node) {
        if (node.isFailing()) {
            node.kill();
            node.restart();
        }
    }

    private void loseDisk(ReplicaNode node) {
        if (node.isUp() && world.controller.mayLose(node.id)) {
            world.controller.markLost(node.id);
            if (world.forced || world.random.nextBoolean()) {
                node.wipe();
            } else {
                world.mark(Mark.UNFLUSHED_DATA_LOST);
                node.losePower();
            }
            world.after(randomDelay(), node::restart);
        }
    }
}
