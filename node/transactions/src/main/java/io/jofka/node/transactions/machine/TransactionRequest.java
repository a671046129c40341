package io.jofka.node.transactions.machine;

import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A request to the coordinator of a transactional id. Every request can be repeated. */
public sealed interface TransactionRequest<A extends TransactionResponse> {
    String transactionalId();

    /**
     * Takes over the transactional id and aborts what an earlier producer left open.
     *
     * @param producer as the caller knows it; empty if it starts. A caller with an outdated one is fenced
     */
    record Init(String transactionalId, int timeoutMs, Optional<ProducerEpoch> producer)
            implements TransactionRequest<TransactionResponse.Owner> {}

    /**
     * Adds partitions and groups to the transaction; the first ones begin it.
     *
     * @param connectedNanos when the producer's connection was opened; empty if it sent the request to another node
     */
    record Add(
            String transactionalId,
            ProducerEpoch producer,
            PartitionSet partitions,
            List<String> groups,
            OptionalLong connectedNanos)
            implements TransactionRequest<TransactionResponse.Open> {
        public Add(String transactionalId, ProducerEpoch producer, PartitionSet partitions, List<String> groups) {
            this(transactionalId, producer, partitions, groups, OptionalLong.empty());
        }
    }

    /** Asks whether the open transaction includes the partitions and groups. */
    record Verify(String transactionalId, ProducerEpoch producer, PartitionSet partitions, List<String> groups)
            implements TransactionRequest<TransactionResponse.Open> {}

    /**
     * @param raisesEpoch whether the producer continues with the next epoch (KIP-890)
     * @param connectedNanos as for {@link Add}. Without a new epoch, only this tells a late request from one for the next
     *     transaction
     * @param mayBeEmpty whether a commit that raises the epoch succeeds without an open transaction
     */
    record End(
            String transactionalId,
            ProducerEpoch producer,
            boolean commit,
            boolean raisesEpoch,
            OptionalLong connectedNanos,
            boolean mayBeEmpty)
            implements TransactionRequest<TransactionResponse.Owner> {
        public End(
                String transactionalId,
                ProducerEpoch producer,
                boolean commit,
                boolean raisesEpoch,
                OptionalLong connectedNanos) {
            this(transactionalId, producer, commit, raisesEpoch, connectedNanos, false);
        }

        public End(String transactionalId, ProducerEpoch producer, boolean commit, boolean raisesEpoch) {
            this(transactionalId, producer, commit, raisesEpoch, OptionalLong.empty());
        }
    }

    /**
     * Aborts the open transaction on behalf of an operator and fences its producer, which may recover as after a timeout.
     *
     * @param dryRun whether only to check that there is one
     */
    record Abort(String transactionalId, boolean dryRun)
            implements TransactionRequest<TransactionResponse.Description> {}

    /** @param awaitsMarkers whether the request waits until a decided transaction is complete */
    record Describe(String transactionalId, boolean awaitsMarkers)
            implements TransactionRequest<TransactionResponse.Description> {
        public Describe(String transactionalId) {
            this(transactionalId, false);
        }
    }

    /** Lists the transactional ids of one shard. */
    record ListIds() implements TransactionRequest<TransactionResponse.Listing> {
        @Override
        public String transactionalId() {
            return "";
        }
    }

    /** Asks which of these are known here as part of a transaction that is open or being ended. */
    record FindOpen(List<Participant> participants) implements TransactionRequest<TransactionResponse.Found> {
        @Override
        public String transactionalId() {
            return "";
        }
    }

    /** All partitions and groups have the marker of this transaction. */
    record MarkersWritten(String transactionalId, long number)
            implements TransactionRequest<TransactionResponse.Acknowledged> {}

    /** New producer ids, as requested by {@link TransactionAction.ObtainProducerIds}. */
    record ProducerIds(List<Long> ids) implements TransactionRequest<TransactionResponse.Acknowledged> {
        @Override
        public String transactionalId() {
            return "";
        }
    }
}
