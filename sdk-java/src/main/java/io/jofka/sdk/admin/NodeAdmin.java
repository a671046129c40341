package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.ConfigEntry;
import io.jofka.api.model.ConfigPage;
import io.jofka.api.model.ConfigPatch;
import io.jofka.api.model.Decommission;
import io.jofka.api.model.Node;
import io.jofka.api.model.NodePage;
import io.jofka.api.model.ReassignmentPage;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.Resilience;
import io.jofka.api.model.RetentionEffect;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The nodes of the cluster. See {@link Admin} for what all calls have in common. */
public final class NodeAdmin {
    private static final String NODE = "/nodes/{}";
    /** Stands for all nodes in the path of their configurations. */
    private static final String ALL = "default";

    private final AdminRequests calls;

    NodeAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns up to 1,000 nodes, the cluster id and the active controller. */
    public NodePage list() {
        return calls.get(NodePage.class, "/nodes?limit=1000");
    }

    /** Returns whether the cluster survives the loss of each node and rack, and what to repair. */
    public Resilience resilience() {
        return calls.get(Resilience.class, "/resilience");
    }

    public Node get(int node) {
        return calls.get(Node.class, path(NODE, node));
    }

    /** Returns the dynamic configurations of a node. */
    public List<ConfigEntry> configs(int node) {
        return configs(Integer.toString(node));
    }

    /** Returns the dynamic configurations that apply to all nodes. */
    public List<ConfigEntry> commonConfigs() {
        return configs(ALL);
    }

    private List<ConfigEntry> configs(String node) {
        return calls.get(ConfigPage.class, path("/nodes/{}/configs", node)).items();
    }

    /** Changes configurations of a node. Null restores the default. */
    public List<ConfigEntry> updateConfigs(int node, Map<String, @Nullable Object> changes) {
        return updateConfigs(Integer.toString(node), changes);
    }

    /** Changes the configurations that apply to all nodes. Null restores the default. */
    public List<ConfigEntry> updateCommonConfigs(Map<String, @Nullable Object> changes) {
        return updateConfigs(ALL, changes);
    }

    /** Checks a change for {@link #updateConfigs}, and returns the records that it would let the cluster delete. */
    public RetentionEffect planConfigs(int node, Map<String, @Nullable Object> changes) {
        return calls.planConfigs(path("/nodes/{}/configs", node), changes);
    }

    /** Like {@link #planConfigs}, for {@link #updateCommonConfigs}. */
    public RetentionEffect planCommonConfigs(Map<String, @Nullable Object> changes) {
        return calls.planConfigs(path("/nodes/{}/configs", ALL), changes);
    }

    private List<ConfigEntry> updateConfigs(String node, Map<String, @Nullable Object> changes) {
        return calls.change(ConfigPage.class, "PATCH", path("/nodes/{}/configs", node), new ConfigPatch(changes))
                .items();
    }

    /** Moves all partition leaders off a node, until {@link #resume}. */
    public Node drain(int node) {
        return calls.sendIdempotent(Node.class, "POST", path("/nodes/{}/drain", node), null);
    }

    /** Lets a drained node lead again, or cancels a decommission. */
    public Node resume(int node) {
        return calls.sendIdempotent(Node.class, "POST", path("/nodes/{}/resume", node), null);
    }

    /** Starts moving all replicas off a node for good. {@link #decommission} reports the progress. */
    public Decommission beginDecommission(int node) {
        return calls.sendIdempotent(Decommission.class, "POST", path("/nodes/{}/decommission", node), null);
    }

    public Decommission planDecommission(int node) {
        return calls.sendIdempotent(Decommission.class, "POST", path("/nodes/{}/decommission?dryRun=true", node), null);
    }

    /** Returns the progress of a decommission. Fails with {@code UNKNOWN_NODE} once the node is gone. */
    public Decommission decommission(int node) {
        return calls.get(Decommission.class, path("/nodes/{}/decommission", node));
    }

    /** Starts to move replicas between nodes, and returns the moves. */
    public ReassignmentPage reassign(ReassignmentSpec spec) {
        return calls.change(ReassignmentPage.class, "POST", "/reassignments", spec);
    }

    /** Returns what {@link #reassign} would move. */
    public ReassignmentPage planReassign(ReassignmentSpec spec) {
        return calls.sendIdempotent(ReassignmentPage.class, "POST", "/reassignments?dryRun=true", spec);
    }

    /** The moves in progress, at most 1,000. */
    public ReassignmentPage reassignments() {
        return calls.get(ReassignmentPage.class, "/reassignments?limit=1000");
    }
}
