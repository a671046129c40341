package io.jofka.node.transaction;

import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Set;

/** The answer to a {@link TransactionRequest}. */
public sealed interface TransactionAnswer {
    /** The producer id and epoch with which the owner of the transactional id continues. */
    record Owner(ProducerEpoch producer) implements TransactionAnswer {}

    /** The transaction is open and includes everything that the request names. */
    record Open(long number) implements TransactionAnswer {}

    /** A transactional id with the partitions and groups of its newest transaction. */
    record Description(TransactionRecord.Head head, PartitionSet partitions, Set<String> groups)
            implements TransactionAnswer {}

    record Listing(List<TransactionRecord.Head> heads) implements TransactionAnswer {}

    /**
     * @param known those that belong to a transaction which is open or being ended
     * @param completed those that belong to the newest transaction of their producer, if that is complete
     */
    record Found(List<Participant> known, List<Completed> completed) implements TransactionAnswer {
        public Found(List<Participant> known) {
            this(known, List.of());
        }
    }

    /** A transaction whose end has raised the epoch, so that no later one has the {@code epoch} of its records. */
    record Completed(Participant participant, short epoch, boolean commit) {}

    record Noted() implements TransactionAnswer {}
}
