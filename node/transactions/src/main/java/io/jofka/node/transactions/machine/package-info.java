/**
 * Transactions of Kafka's protocol: who owns a transactional id, which partitions and groups take part, and the outcome.
 * One {@link io.jofka.node.transactions.machine.TransactionMachine} coordinates one shard, which is one partition of the topic
 * {@code __transaction_state}. Its decisions are final once committed; markers then carry them to the partitions.
 *
 * <p>The transactions of a transactional id are numbered. The version of EndTxn determines the protocol of a transaction:
 * up to version 4, a producer keeps its epoch over many transactions; from version 5, each end raises the epoch
 * (KIP-890).
 */
@NullMarked
package io.jofka.node.transactions.machine;

import org.jspecify.annotations.NullMarked;
