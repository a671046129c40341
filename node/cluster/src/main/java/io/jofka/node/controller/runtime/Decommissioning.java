package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.decide.ReassignmentPlanner;
import io.jofka.node.metadata.decide.ReassignmentPlanner.DecommissionPlan;
import io.jofka.node.metadata.decide.ReassignmentPlanner.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decommissions nodes, on the active controller. Moves a limited number of a node's partitions at a time, and
 * unregisters the node when it has no replicas left and is stopped, unless it is a controller. All progress is part of
 * the metadata image, so a new controller continues where the previous one stopped. {@link #tick} is called by a single
 * thread.
 */
final class Decommissioning {
    private static final System.Logger LOGGER = System.getLogger(Decommissioning.class.getName());
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int COMMAND_MS = 10_000;
    /** Maximum number of a node's partitions that move at the same time. */
    private static final int MAX_MOVING = 100;
    /**
     * A fenced node that is receiving replicas may be restarting: only after this time do other nodes copy them
     * instead.
     */
    private static final long OFFLINE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final int self;
    private final ControllerLoop loop;
    private final LocalMetadataImages images;
    private final Clock clock;
    /** When this controller first saw each node fenced. */
    private final Map<Integer, Long> fencedNanos = new HashMap<>();

    /** The last message logged for each node that is being decommissioned. */
    private final Map<Integer, String> lastLoggedReasons = new HashMap<>();

    private long checkedNanos;
    private volatile boolean commandPending;

    Decommissioning(int self, ControllerLoop loop, LocalMetadataImages images, Clock clock) {
        this.self = self;
        this.loop = loop;
        this.images = images;
        this.clock = clock;
        this.checkedNanos = clock.nanos();
    }

    void tick() {
        long now = clock.nanos();
        if (loop.leader() != self) {
            fencedNanos.clear();
            lastLoggedReasons.clear();
            return;
        }
        if (commandPending || now - checkedNanos < CHECK_INTERVAL_NANOS) {
            return;
        }
        checkedNanos = now;
        MetadataImage image = images.image();
        Set<Integer> offline = offline(image, now);
        for (NodeImage node : image.nodes()) {
            if (node.decommissioning()) {
                advance(image, node, offline);
            }
        }
    }

    private Set<Integer> offline(MetadataImage image, long now) {
        Set<Integer> offline = new HashSet<>();
        for (NodeImage node : image.nodes()) {
            if (!node.fenced()) {
                fencedNanos.remove(node.id());
            } else if (now - fencedNanos.computeIfAbsent(node.id(), _ -> now) > OFFLINE_GRACE_NANOS) {
                offline.add(node.id());
            }
        }
        return offline;
    }

    private void advance(MetadataImage image, NodeImage node, Set<Integer> offline) {
        DecommissionPlan leaving = ReassignmentPlanner.planDecommission(image, node.id(), MAX_MOVING, offline);
        if (leaving.held() == 0) {
            if (node.fenced() && (!node.controller() || RemovedVoters.in(image).contains(node.id()))) {
                commandPending = true;
                var _ = loop.call(new UnregisterNode(node.id()), false, COMMAND_MS)
                        .thenAccept(reply -> onCommandReply("removing node " + node.id(), reply));
            }
        } else if (leaving.moving() < MAX_MOVING) {
            move(
                    image,
                    node,
                    leaving.steps().stream()
                            .limit(MAX_MOVING - leaving.moving())
                            .toList());
        }
        logReason(node.id(), leaving);
    }

    /** Logs once what the decommissioning of a node is waiting for. */
    private void logReason(int node, DecommissionPlan leaving) {
        String why = leaving.waitsFor()
                .or(() -> leaving.firstStuck().map(first -> "no other node can hold " + first))
                .orElse("");
        if (!why.equals(lastLoggedReasons.put(node, why)) && !why.isEmpty()) {
            LOGGER.log(System.Logger.Level.WARNING, "Node {0} cannot leave yet: {1}", Integer.toString(node), why);
        }
    }

    private void move(MetadataImage image, NodeImage node, List<Step> steps) {
        List<Move> moves = steps.stream()
                .flatMap(step -> image
                        .topic(step.topic())
                        .map(topic -> new Move(
                                new TopicPartition(topic.id(), step.partition()), Optional.of(step.replicas())))
                        .stream())
                .toList();
        if (!moves.isEmpty()) {
            commandPending = true;
            var _ = loop.call(new MoveReplicas(moves, MoveReplicas.Origin.PLANNED), false, COMMAND_MS)
                    .thenAccept(reply -> onCommandReply("moving replicas off node " + node.id(), reply));
        }
    }

    private void onCommandReply(String what, ControllerReply<?> reply) {
        commandPending = false;
        if (reply instanceof ControllerReply.Failed<?>(Fault fault, String detail)) {
            LOGGER.log(System.Logger.Level.INFO, "{0} failed: {1} {2}", what, fault, detail);
        }
    }
}
