package io.jofka.node.controller;

import com.google.protobuf.ByteString;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Changes the tables of features, which {@link io.jofka.node.metadata.ClusterImage#table} reads. Thread-safe. */
public interface TableAdmin {
    /**
     * Changes all rows or none, and returns the table's new revision. The future never fails. The refusal is {@code
     * PRECONDITION_FAILED} if the table has changed since it was read.
     *
     * @param revision of the table on which the change is based
     * @param rows an empty value removes its row
     */
    CompletableFuture<AdminResult<Long>> change(
            String table, long revision, Map<String, Optional<ByteString>> rows, int timeoutMs);
}
