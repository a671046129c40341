package io.jofka.node.controller;

import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Changes the pointers to remote logs. Thread-safe. */
@FunctionalInterface
public interface RemoteCommits {
    /**
     * One outcome each, in order: the log start afterwards. The future never fails. Commits are retried internally, so
     * a refusal does not prove that a commit had no effect; only a later image does.
     */
    CompletableFuture<List<Outcome<Long>>> commit(List<RemoteCommit> commits);
}
