package io.jofka.node.controller;

import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Changes the users of the cluster; works on any node. Thread-safe. */
public interface UserAdmin {
    /**
     * Sets and removes credentials. The future never fails: each change has its own outcome, in request order. When it
     * completes, the changes are applied on all live nodes.
     */
    CompletableFuture<AdminResult<String>> alter(List<UserChange> changes, int timeoutMs);
}
