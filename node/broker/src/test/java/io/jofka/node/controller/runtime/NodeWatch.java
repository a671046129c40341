package io.jofka.node.controller.runtime;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import java.util.List;
import java.util.UUID;

/** The active controller's judgement of who lives, for simulations in other packages. */
public final class NodeWatch {
    private final Liveness liveness;

    public NodeWatch(long sessionNanos) {
        liveness = new Liveness(sessionNanos, sessionNanos / 2);
    }

    public void heard(int node, UUID incarnation, long appliedIndex, boolean ready, long nowNanos) {
        liveness.received(node, incarnation, appliedIndex, ready, nowNanos);
    }

    public List<FenceNode> due(ClusterImage image, long nowNanos) {
        return liveness.dueFenceChanges(image, nowNanos);
    }
}
