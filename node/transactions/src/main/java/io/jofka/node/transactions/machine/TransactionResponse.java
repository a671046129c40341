package io.jofka.node.transactions.machine;

import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Set;

/** The answer to a {@link TransactionRequest}. */
public sealed interface TransactionResponse {
    /** The producer id and epoch with which the owner of the transactional id continues. */
    record Owner(ProducerEpoch producer) implements TransactionResponse {}

    /** The transaction is open and includes everything that the request names. */
    record Open(long number) implements TransactionResponse {}

    /** A transactional id with the partitions and groups of its newest transaction. */
    record Description(TransactionRecord.Head head, PartitionSet partitions, Set<String> groups)
            implements TransactionResponse {}

    record Listing(List<TransactionRecord.Head> heads) implements TransactionResponse {}

    /**
     * @param known the requested participants that belong to a transaction which is open or being ended
     * @param completed the recent transactions of their producers that are complete
     */
    record Found(List<Participant> known, List<Completed> completed) implements TransactionResponse {
        public Found(List<Participant> known) {
            this(known, List.of());
        }
    }

    /** The outcome of the participant's records with this {@code epoch}, if they are still without a marker. */
    record Completed(Participant participant, short epoch, short markerEpoch, boolean commit) {}

    record Acknowledged() implements TransactionResponse {}
}
