package io.jofka.node.controller;

import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.MetadataLevel;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Manages leaders, replicas and nodes; works on any node. Thread-safe. Futures never fail: each item has its own
 * outcome, in request order. When a future completes, the changes are applied on this node.
 */
public interface ClusterAdmin {
    /** Elects leaders and returns them. */
    CompletableFuture<AdminResult<Integer>> electLeaders(
            Election kind, List<ElectionRequest> elections, boolean validateOnly, int timeoutMs);

    /** Starts or cancels reassignments, pins their partitions, and returns the target replicas. */
    CompletableFuture<AdminResult<List<Integer>>> moveReplicas(List<Move> moves, boolean validateOnly, int timeoutMs);

    /** Starts or cancels the moves of a planner, and returns the target replicas. */
    CompletableFuture<AdminResult<List<Integer>>> movePlanned(MetadataCommand.MoveReplicas command, int timeoutMs);

    /** Pins or releases a partition, or all of the topic. */
    CompletableFuture<AdminResult<String>> pin(String topic, OptionalInt partition, boolean pinned, int timeoutMs);

    /** Sets the balancer's mode for the whole cluster. */
    CompletableFuture<AdminResult<String>> setBalanceMode(String mode, int timeoutMs);

    /**
     * Drains a node, which hands over its partition leadership, or ends draining and decommissioning. Returns the node
     * id.
     */
    CompletableFuture<AdminResult<Integer>> drain(int node, boolean draining, boolean validateOnly, int timeoutMs);

    /**
     * Drains a node and moves its replicas to other nodes. The active controller unregisters it when it has no replicas
     * left and is stopped; {@link #drain} with {@code draining=false} cancels this. Returns the node id.
     */
    CompletableFuture<AdminResult<Integer>> decommission(int node, boolean validateOnly, int timeoutMs);

    /** Unregisters a node that is stopped and has no replicas. Returns the node id. */
    CompletableFuture<AdminResult<Integer>> unregister(int node, int timeoutMs);

    /**
     * Raises the metadata to the highest level that this version supports; nodes of earlier versions can no longer join.
     * Returns the level.
     */
    default CompletableFuture<AdminResult<Integer>> finishUpgrade(int timeoutMs) {
        return raiseLevel(MetadataLevel.SUPPORTED, timeoutMs);
    }

    /** Raises the metadata to this level, if all nodes support it. Returns the level. */
    CompletableFuture<AdminResult<Integer>> raiseLevel(int level, int timeoutMs);

    /** @param node the new leader, or -1 to let the controller choose */
    record ElectionRequest(PartitionRef partitionRef, int node) {}

    /** A partition, identified by topic name. */
    record PartitionRef(String topic, int partition) {}

    /** @param target node ids in order of preference; empty to cancel a reassignment */
    record Move(PartitionRef partitionRef, Optional<List<Integer>> target) {}
}
