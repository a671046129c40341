package io.jofka.node.transactions.machine;

/**
 * Limits of a coordinator.
 *
 * @param maxTimeoutMs longest timeout that a producer may ask for
 * @param expiryMs time without a transaction after which a transactional id is forgotten
 * @param expiryIntervalMs how often such ids are removed
 * @param maxIds transactional ids of one coordinator
 * @param maxPartitions partitions of one transaction
 */
public record TransactionSettings(
        int maxTimeoutMs, long expiryMs, long expiryIntervalMs, int maxIds, int maxPartitions) {
    public static final TransactionSettings DEFAULTS =
            new TransactionSettings(900_000, 7 * 24 * 3_600_000L, 600_000, 20_000, 20_000);
}
