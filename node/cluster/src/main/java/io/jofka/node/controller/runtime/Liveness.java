package io.jofka.node.controller.runtime;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.NodeImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tracks for the active controller which nodes are alive, based on their heartbeats. Pure: the monotonic time in ns is
 * passed in. Confined to one thread. It only proposes which nodes to fence; the metadata log decides, so a controller
 * that was replaced without noticing does no harm.
 */
final class Liveness {
    /** The last heartbeat of a node. */
    private record Heartbeat(UUID incarnation, long appliedIndex, boolean ready, long atNanos) {}

    private final long sessionNanos;
    private final long missedNanos;
    private final Map<Integer, Heartbeat> heartbeats = new HashMap<>();
    private final Map<Integer, Fenced> fenced = new HashMap<>();

    /**
     * A fenced node.
     *
     * @param index index of the image in which it was first seen fenced; the node must apply it before it is unfenced
     * @param fencedAgain whether it has been fenced again after not returning for a whole session
     */
    private record Fenced(UUID incarnation, long index, long sinceNanos, boolean fencedAgain) {}

    private long leadingSince;

    /**
     * @param sessionNanos time without a heartbeat after which a node is fenced
     * @param missedNanos time without a heartbeat after which a node is probed
     */
    Liveness(long sessionNanos, long missedNanos) {
        this.sessionNanos = sessionNanos;
        this.missedNanos = missedNanos;
    }

    /** Called when leadership begins: discards earlier heartbeats and gives each node a whole session. */
    void startLeading(long nowNanos) {
        heartbeats.clear();
        fenced.clear();
        leadingSince = nowNanos;
    }

    void received(int node, UUID incarnation, long appliedIndex, boolean ready, long nowNanos) {
        heartbeats.put(node, new Heartbeat(incarnation, appliedIndex, ready, nowNanos));
    }

    /** Returns online nodes that are suspected, have missed a heartbeat, or have sent none since leadership began. */
    List<Integer> nodesToProbe(ClusterImage image, Set<Integer> suspected, long nowNanos) {
        List<Integer> missing = new ArrayList<>();
        for (NodeImage node : image.nodes()) {
            Heartbeat heartbeat = heartbeat(node);
            boolean probe =
                    heartbeat == null || nowNanos - heartbeat.atNanos() > missedNanos || suspected.contains(node.id());
            if (node.broker() && !node.fenced() && probe) {
                missing.add(node.id());
            }
        }
        return missing;
    }

    /** Returns the time until the first online node is missing if it sends no further heartbeat. */
    long untilMissingNanos(ClusterImage image, long nowNanos) {
        long leftNanos = missedNanos;
        for (NodeImage node : image.nodes()) {
            Heartbeat heartbeat = heartbeat(node);
            if (node.broker() && !node.fenced() && heartbeat != null) {
                leftNanos = Math.min(leftNanos, heartbeat.atNanos() + missedNanos - nowNanos);
            }
        }
        return leftNanos;
    }

    /**
     * Returns the nodes to fence or unfence. A node with a failed disk reports that it is not ready: it is alive, but
     * other nodes must lead its partitions. A restarted node may still be an in-sync replica; if it is not ready within
     * a whole session, it is fenced again, so that leaders stop waiting for it.
     */
    List<FenceNode> dueFenceChanges(ClusterImage image, long nowNanos) {
        List<FenceNode> due = new ArrayList<>();
        for (NodeImage node : image.nodes()) {
            if (!node.broker()) {
                continue;
            }
            boolean silent = nowNanos - lastHeartbeatNanos(node) > sessionNanos;
            if (!node.fenced()) {
                fenced.remove(node.id());
                Heartbeat heartbeat = heartbeat(node);
                boolean failed = heartbeat != null && !heartbeat.ready();
                if (silent || failed) {
                    due.add(new FenceNode(node.id(), node.incarnation(), true));
                }
            } else {
                Fenced since = fenced(node, image.index(), nowNanos);
                Heartbeat heartbeat = heartbeat(node);
                if (heartbeat != null && !silent && heartbeat.ready() && heartbeat.appliedIndex() >= since.index()) {
                    due.add(new FenceNode(node.id(), node.incarnation(), false));
                } else if (!since.fencedAgain() && nowNanos - since.sinceNanos() > sessionNanos) {
                    fenced.put(node.id(), new Fenced(since.incarnation(), since.index(), since.sinceNanos(), true));
                    due.add(new FenceNode(node.id(), node.incarnation(), true));
                }
            }
        }
        return due;
    }

    private Fenced fenced(NodeImage node, long index, long nowNanos) {
        Fenced known = fenced.get(node.id());
        if (known == null || !known.incarnation().equals(node.incarnation())) {
            long first = known == null ? index : known.index();
            known = new Fenced(node.incarnation(), first, nowNanos, false);
            fenced.put(node.id(), known);
        }
        return known;
    }

    /** The last heartbeat of the node's current incarnation since leadership began, if any. */
    private @Nullable Heartbeat heartbeat(NodeImage node) {
        Heartbeat heartbeat = heartbeats.get(node.id());
        return heartbeat != null && heartbeat.incarnation().equals(node.incarnation()) ? heartbeat : null;
    }

    private long lastHeartbeatNanos(NodeImage node) {
        Heartbeat heartbeat = heartbeat(node);
        return heartbeat == null ? leadingSince : heartbeat.atNanos();
    }
}
