package io.jofka.node.controller;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclRule;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Changes ACLs, quotas and session keys; works on any node. Thread-safe. Futures never fail: each item has its own
 * outcome, in request order. When a future completes, the changes are applied on this node, those of ACLs on all live nodes.
 */
public interface AccessAdmin {
    /** Creates ACLs. Returns 1 for each new one, 0 for each that existed. */
    CompletableFuture<AdminResult<Integer>> createAcls(List<AclRule> acls, int timeoutMs);

    /** Deletes the ACLs that filters select, and returns them. */
    CompletableFuture<AdminResult<List<AclRule>>> deleteAcls(
            List<AclFilter> filters, boolean validateOnly, int timeoutMs);

    /** Sets and removes quotas. Returns how many each entity has. */
    CompletableFuture<AdminResult<Integer>> alterQuotas(List<QuotaChange> changes, boolean validateOnly, int timeoutMs);

    /** Makes a public key known with which a node signs sessions. Returns the node. */
    CompletableFuture<AdminResult<Integer>> addSessionKey(int node, String key, int timeoutMs);
}
