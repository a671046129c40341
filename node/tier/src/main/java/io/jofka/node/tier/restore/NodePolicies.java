package io.jofka.node.tier.restore;

import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.tier.proto.NodePolicy;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Collects the security settings of all nodes, since any of them can serve the restored records. */
record NodePolicies(OwnCluster cluster) {
    private static final Network.Call CALL = new Network.Call("TIER_POLICY", Network.Lane.CONTROL);
    private static final int WAIT_MS = 10_000;

    void serve() {
        cluster.platform().net().serve(CALL, (_, _) -> CompletableFuture.completedFuture(encode(cluster.policy())));
    }

    /** By node id. Blocks, and throws a problem if a node does not answer. */
    Map<Integer, AccessPolicy> collect() {
        Map<Integer, AccessPolicy> policies =
                new TreeMap<>(Map.of(cluster.platform().nodeId(), cluster.policy()));
        cluster.platform().nodeIds().forEach(node -> policies.computeIfAbsent(node, this::ask));
        return policies;
    }

    private AccessPolicy ask(int node) {
        try {
            return cluster.platform()
                    .net()
                    .call(node, CALL, new byte[0], WAIT_MS)
                    .thenApply(NodePolicies::decode)
                    .join();
        } catch (CompletionException e) {
            throw OwnCluster.refusal(
                    "Node " + node
                            + " does not answer, so its security settings cannot be checked. Start it, and repeat the restore.");
        }
    }

    private static byte[] encode(AccessPolicy policy) {
        return NodePolicy.newBuilder()
                .setLoginRequired(policy.loginRequired())
                .setEnforcement(policy.enforcement().name())
                .addAllSuperUsers(policy.superUsers())
                .setAllowIfNoAcl(policy.allowIfNoAcl())
                .setAllowAnonymous(policy.allowAnonymous())
                .build()
                .toByteArray();
    }

    private static AccessPolicy decode(byte[] bytes) {
        NodePolicy policy = PeerRequests.parse(NodePolicy.parser(), bytes, "unreadable security settings");
        return new AccessPolicy(
                policy.getLoginRequired(),
                AccessPolicy.Enforcement.valueOf(policy.getEnforcement()),
                Set.copyOf(policy.getSuperUsersList()),
                policy.getAllowIfNoAcl(),
                policy.getAllowAnonymous());
    }
}
