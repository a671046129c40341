package io.jofka.node.broker;

import io.jofka.node.common.TopicPartition;
import java.util.concurrent.CompletableFuture;

/** Ends transactions in partitions, for their coordinator. Futures never fail. Thread-safe. */
@FunctionalInterface
public interface TransactionMarkers {
    /** The topic in which coordinators store their decisions. */
    String COORDINATOR_TOPIC = "__transaction_state";

    /**
     * Writes a marker; this can be repeated until the outcome is {@code Appended}.
     *
     * @param leaderEpoch of the partition: a late request to an earlier leader is rejected, since a leader remembers
     *     ended transactions only while it leads
     */
    CompletableFuture<ProduceOutcome> write(TopicPartition partition, int leaderEpoch, Marker marker, int timeoutMs);

    /**
     * @param number of the transaction, see {@link TransactionAdmission.Response.Admitted}
     * @param coordinatorEpoch fences earlier coordinators
     */
    record Marker(long producerId, short producerEpoch, long number, boolean commit, int coordinatorEpoch) {}
}
