package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the coordinator of a transaction whether a partition may take its records. Futures never fail. Never blocks;
 * thread-safe.
 */
@FunctionalInterface
public interface TransactionAdmission {
    CompletableFuture<Response> admit(TopicPartition partition, Producer producer);

    /**
     * The producer of a batch.
     *
     * @param adds whether the batch adds the partition to the transaction (KIP-890); otherwise the producer has done so
     *     before
     */
    record Producer(String transactionalId, long producerId, short epoch, boolean adds) {}

    sealed interface Response {
        /** @param number of the open transaction, which includes the partition */
        record Admitted(long number) implements Response {}

        record Rejected(Fault fault, String detail) implements Response {}
    }
}
