package io.jofka.sdk.produce;

/**
 * What makes batches part of a transaction.
 *
 * @param cursor names the transactional id and its owner
 * @param epoch of the owner, new in each transaction
 */
public record TransactionIdentity(String cursor, long producerId, short epoch) {}
