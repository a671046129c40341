package io.jofka.node.admin.rest;

import io.jofka.api.model.Decommission;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.decide.ReassignmentPlanner;
import io.jofka.node.metadata.decide.ReassignmentPlanner.DecommissionPlan;
import java.util.List;
import java.util.Set;

/** Progress of a node's decommissioning, computed from the metadata image, so any node can report it. */
final class Decommissions {
    private Decommissions() {}

    /** @param planned whether to describe a decommissioning that has not started */
    static Decommission of(ClusterImage image, int node, List<Integer> voters, boolean planned) {
        DecommissionPlan leaving = ReassignmentPlanner.planDecommission(image, node, 0, Set.of());
        String state = leaving.held() == 0 ? "empty" : leaving.stuck() > 0 ? "stuck" : "moving";
        return new Decommission(
                node,
                planned ? "planned" : state,
                leaving.held(),
                leaving.moving(),
                leaving.stuck(),
                leaving.firstStuck().orElse(null),
                voters.contains(node),
                planned ? null : leaving.waitsFor().orElse(null));
    }
}
