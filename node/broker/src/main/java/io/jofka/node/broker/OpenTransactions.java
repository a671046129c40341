package io.jofka.node.broker;

import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The open transactions in the partitions that this node leads. Futures never fail. Thread-safe. */
public interface OpenTransactions {
    /** Returns the open transactions whose producers have written nothing to the partition for this time. */
    CompletableFuture<List<OpenTransaction>> idleFor(long ms);

    /** Returns the transactions that were already open when this node began to lead their partitions. */
    CompletableFuture<List<OpenTransaction>> inherited();

    /** The open transaction of a producer; empty if it has none, or if this node does not lead the partition. */
    CompletableFuture<Optional<OpenTransaction>> find(TopicPartition partition, long producerId);

    /** Ends the transaction; rejected if its producer has written to the partition after it was looked up. */
    CompletableFuture<ProduceOutcome> end(OpenTransaction seen, Marker marker, int timeoutMs);

    /**
     * A transaction as it was when it was looked up.
     *
     * @param firstOffset of its records
     * @param lastOffset of its records
     * @param coordinatorEpoch of the newest marker of the producer in the partition, or -1
     * @param idleMs time since the last record was written, or since the log was opened
     */
    record OpenTransaction(
            TopicPartition partition,
            long producerId,
            short producerEpoch,
            long firstOffset,
            long lastOffset,
            int coordinatorEpoch,
            long idleMs) {}
}
