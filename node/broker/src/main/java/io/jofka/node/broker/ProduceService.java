package io.jofka.node.broker;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.partition.FirstSequence;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Appends record batches; every API writes to the log through this service. Thread-safe. */
public interface ProduceService {
    /**
     * Validates (in the caller's thread) and appends. The future never fails: every result is an outcome. Unless a
     * flush is needed, it is usually complete on return.
     *
     * @param batches whole v2 batches of one producer, between position and limit; the service may write offsets, epoch
     *     and timestamps into the buffer and owns it until the future completes
     */
    CompletableFuture<ProduceOutcome> produce(TopicPartition partition, ByteBuffer batches, ProduceOptions options);

    /**
     * Whether {@link #produce} would only check these batches as they are and append them, which an event loop may do. Decompressing
     * them and checking them against a schema can take long, and can wait. The bytes need not be valid.
     */
    default boolean isQuick(TopicPartition partition, ByteBuffer batches) {
        return false;
    }

    /**
     * Completes when everything now queued for the partition is processed. A caller rejected with {@code OVERLOADED}
     * because the queue was full can then try again.
     */
    default CompletableFuture<?> whenQueueDrained(TopicPartition partition) {
        return CompletableFuture.completedFuture(true);
    }

    /** When a produce request is acknowledged. */
    enum Acks {
        NONE,
        LEADER,
        ALL
    }

    /**
     * @param timeoutMs time to wait for the acknowledgement before the outcome is unknown, 1 to 60,000
     * @param trusted whether this node built the batches, so that CRC and records need no check
     * @param transaction required for transactional batches
     * @param first what a producer that the partition does not know may start with
     * @param order present if such a producer may also start with any sequence once this rules out an earlier batch;
     *     holds only on the node that received the batches
     * @param duplicateOnly whether to store nothing: unless the batch is a duplicate, the answer is {@code INVALID_RECORD}
     * @param retriesUntilTimeout whether to use the whole time for an unavailable or overloaded leader, since the client will not retry
     */
    record ProduceOptions(
            Acks acks,
            int timeoutMs,
            boolean trusted,
            Optional<Transaction> transaction,
            FirstSequence first,
            Optional<BatchOrder.Check> order,
            boolean duplicateOnly,
            boolean retriesUntilTimeout) {
        public ProduceOptions(Acks acks, int timeoutMs, boolean trusted, Optional<Transaction> transaction) {
            this(acks, timeoutMs, trusted, transaction, FirstSequence.ANY_IF_FORGOTTEN, Optional.empty(), false, false);
        }

        public ProduceOptions(Acks acks, int timeoutMs, boolean trusted) {
            this(acks, timeoutMs, trusted, Optional.empty());
        }

        /** For clients that build their batches themselves, and may have several in flight. */
        public static ProduceOptions pipelined(
                Acks acks, int timeoutMs, Optional<Transaction> transaction, Optional<BatchOrder.Check> order) {
            return new ProduceOptions(acks, timeoutMs, false, transaction, FirstSequence.ZERO, order, false, false);
        }

        /** For an attempt that does not directly follow the arrival of the batches. */
        public ProduceOptions delayed(int leftMs) {
            return new ProduceOptions(
                    acks,
                    leftMs,
                    trusted,
                    transaction,
                    first,
                    order.map(BatchOrder.Check::delayed),
                    duplicateOnly,
                    retriesUntilTimeout);
        }

        public ProduceOptions asDuplicateOnly() {
            return new ProduceOptions(acks, timeoutMs, trusted, transaction, first, order, true, retriesUntilTimeout);
        }

        public ProduceOptions retryingUntilTimeout() {
            return new ProduceOptions(acks, timeoutMs, trusted, transaction, first, order, duplicateOnly, true);
        }
    }

    /** @param adds whether the batches add the partition to the transaction, as {@link TransactionAdmission.Producer} */
    record Transaction(String transactionalId, boolean adds) {}
}
