package io.jofka.node.transactions.machine;

import java.util.Optional;
import java.util.UUID;

/** A stored change. The newest record of each key is the durable state of a transactional id. */
public sealed interface TransactionRecord {
    TransactionKey key();

    /**
     * A transactional id and its newest transaction.
     *
     * @param number of the newest transaction; 0 if there was none
     * @param owner the producer that may use the transactional id
     * @param last the owner before the last change of its epoch, if it may still repeat its last request or recover
     * @param marker producer id and epoch of the markers, from the decision on
     * @param startedMs when the transaction began
     * @param changedMs when the state last changed
     */
    record Head(
            String transactionalId,
            long number,
            ProducerEpoch owner,
            Optional<ProducerEpoch> last,
            ProducerEpoch marker,
            int timeoutMs,
            TransactionState state,
            long startedMs,
            long changedMs)
            implements TransactionRecord {
        @Override
        public TransactionKey key() {
            return new TransactionKey.OfId(transactionalId);
        }

        Head withState(TransactionState newState, long nowMs) {
            return new Head(transactionalId, number, owner, last, marker, timeoutMs, newState, startedMs, nowMs);
        }

        Head withOwner(ProducerEpoch newOwner, Optional<ProducerEpoch> newLast) {
            return new Head(transactionalId, number, newOwner, newLast, marker, timeoutMs, state, startedMs, changedMs);
        }

        Head withMarker(ProducerEpoch newMarker) {
            return new Head(transactionalId, number, owner, last, newMarker, timeoutMs, state, startedMs, changedMs);
        }

        Head withTimeout(int newTimeoutMs) {
            return new Head(transactionalId, number, owner, last, marker, newTimeoutMs, state, startedMs, changedMs);
        }

        /** Begins the next transaction. The previous epoch can then no longer retry or recover. */
        Head next(long nowMs) {
            return new Head(
                    transactionalId,
                    number + 1,
                    owner,
                    Optional.empty(),
                    owner,
                    timeoutMs,
                    TransactionState.ONGOING,
                    nowMs,
                    nowMs);
        }
    }

    /** Partitions of the transaction with this number; counts only while that is the newest. */
    record Partitions(String transactionalId, UUID topicId, int block, long number, long mask)
            implements TransactionRecord {
        @Override
        public TransactionKey key() {
            return new TransactionKey.OfPartitions(transactionalId, topicId, block);
        }
    }

    /** A group whose offsets are part of the transaction with this number; counts only while that is the newest. */
    record Group(String transactionalId, String group, long number) implements TransactionRecord {
        @Override
        public TransactionKey key() {
            return new TransactionKey.OfGroup(transactionalId, group);
        }
    }

    /** Removes the record with this key. */
    record Tombstone(TransactionKey key) implements TransactionRecord {}
}
