package io.jofka.node.transactions.machine;

import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.ShardAction;
import java.util.Set;

/** A side effect that a {@link TransactionMachine} asks its coordinator to execute. */
public sealed interface TransactionAction extends ShardAction {
    /** Why a transaction ends. */
    enum Cause {
        PRODUCER,
        TIMEOUT,
        /** By a new producer of the transactional id, or by an operator. */
        FENCED,
        /** An earlier coordinator had decided, and may not have written all markers. */
        EARLIER_DECISION
    }

    /**
     * Write the markers of a decided transaction, repeat this until all are written, then report {@link
     * TransactionRequest.MarkersWritten}. Partitions of deleted topics are left out.
     *
     * @param producer with the epoch of the markers
     */
    record WriteMarkers(
            String transactionalId,
            long number,
            ProducerEpoch producer,
            boolean commit,
            PartitionSet partitions,
            Set<String> groups,
            Cause cause)
            implements TransactionAction {}

    /** Report this many new ids with {@link TransactionRequest.ProducerIds}. */
    record ObtainProducerIds(int count) implements TransactionAction {}
}
