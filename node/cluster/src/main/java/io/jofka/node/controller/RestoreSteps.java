package io.jofka.node.controller;

import io.jofka.node.metadata.MetadataRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Adds the metadata of a lost cluster to this one. Thread-safe. */
@FunctionalInterface
public interface RestoreSteps {
    /** Carries out {@link io.jofka.node.metadata.MetadataCommand.Restore}. The future never fails. */
    CompletableFuture<TopicAdmin.AdminResult<Long>> restore(long revision, List<MetadataRecord> records, int timeoutMs);
}
