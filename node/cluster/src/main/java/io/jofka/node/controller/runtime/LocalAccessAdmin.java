package io.jofka.node.controller.runtime;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclRule;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand.AddSessionKey;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.CreateAcls;
import io.jofka.node.metadata.MetadataCommand.DeleteAcls;
import io.jofka.node.metadata.MetadataCommand.DeletedAcls;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Implements {@link AccessAdmin} by submitting commands to the active controller. Thread-safe and stateless. */
record LocalAccessAdmin(ItemCommands commands) implements AccessAdmin {

    @Override
    public CompletableFuture<AdminResult<Integer>> createAcls(List<AclRule> acls, int timeoutMs) {
        return commands.awaitPropagation(
                commands.submit(new CreateAcls(acls), acls.size(), false, timeoutMs, results -> results));
    }

    @Override
    public CompletableFuture<AdminResult<List<AclRule>>> deleteAcls(
            List<AclFilter> filters, boolean validateOnly, int timeoutMs) {
        return commands.awaitPropagation(commands.submitItems(
                new DeleteAcls(filters),
                filters,
                validateOnly,
                timeoutMs,
                (_, outcome) -> outcome.map(DeletedAcls::acls)));
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> alterQuotas(
            List<QuotaChange> changes, boolean validateOnly, int timeoutMs) {
        return commands.submit(new AlterQuotas(changes), changes.size(), validateOnly, timeoutMs, results -> results);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> addSessionKey(int node, String key, int timeoutMs) {
        return commands.submit(new AddSessionKey(node, key), 1, false, timeoutMs, List::of);
    }
}
