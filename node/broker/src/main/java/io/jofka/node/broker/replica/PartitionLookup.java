package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import java.util.concurrent.CompletableFuture;

/** Finds the partitions that this node serves. Thread-safe, never blocks. */
@FunctionalInterface
interface PartitionLookup {
    Found find(TopicPartition partition);

    sealed interface Found {
        record Here(LeaderReplica leader) implements Found {}

        /** The log is being opened; the future never fails and never completes with another {@code Opening}. */
        record Opening(CompletableFuture<Found> opened) implements Found {}

        record NotHere(Fault fault, String detail) implements Found {}
    }
}
