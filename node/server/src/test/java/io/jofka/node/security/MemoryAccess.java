package io.jofka.node.security;

import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** ACLs, quotas and session keys without a cluster: changes are made immediately. */
public final class MemoryAccess implements AccessAdmin {
    private volatile AccessTables tables = AccessTables.EMPTY;

    public AccessTables tables() {
        return tables;
    }

    @Override
    public synchronized CompletableFuture<AdminResult<Integer>> createAcls(List<AclRule> acls, int timeoutMs) {
        List<Outcome<Integer>> outcomes = new ArrayList<>();
        for (AclRule acl : acls) {
            AclIndex next = tables.acls().plus(acl);
            outcomes.add(new Outcome.Ok<>(next.size() - tables.acls().size()));
            tables = tables.with(next);
        }
        return CompletableFuture.completedFuture(new AdminResult<>(1, outcomes));
    }

    @Override
    public synchronized CompletableFuture<AdminResult<List<AclRule>>> deleteAcls(
            List<AclFilter> filters, boolean validateOnly, int timeoutMs) {
        List<Outcome<List<AclRule>>> outcomes = new ArrayList<>();
        for (AclFilter filter : filters) {
            List<AclRule> found = tables.acls().find(filter);
            if (!validateOnly) {
                for (AclRule acl : found) {
                    tables = tables.with(tables.acls().minus(acl));
                }
            }
            outcomes.add(new Outcome.Ok<>(found));
        }
        return CompletableFuture.completedFuture(new AdminResult<>(1, outcomes));
    }

    @Override
    public synchronized CompletableFuture<AdminResult<Integer>> alterQuotas(
            List<QuotaChange> changes, boolean validateOnly, int timeoutMs) {
        List<Outcome<Integer>> outcomes = new ArrayList<>();
        for (QuotaChange change : changes) {
            QuotaTable quotas = tables.quotas();
            for (var rate : change.rates().entrySet()) {
                quotas = rate.getValue().isPresent()
                        ? quotas.with(
                                change.entity(), rate.getKey(), rate.getValue().getAsDouble())
                        : quotas.without(change.entity(), rate.getKey());
            }
            if (!validateOnly) {
                tables = tables.with(quotas);
            }
            outcomes.add(new Outcome.Ok<>(quotas.of(change.entity()).size()));
        }
        return CompletableFuture.completedFuture(new AdminResult<>(1, outcomes));
    }

    @Override
    public synchronized CompletableFuture<AdminResult<Integer>> addSessionKey(int node, String key, int timeoutMs) {
        tables = tables.with(tables.sessionKeys().with(node, key));
        return CompletableFuture.completedFuture(new AdminResult<>(1, List.of(new Outcome.Ok<>(node))));
    }
}
