package io.jofka.node.partition;

/**
 * A batch of an idempotent producer, remembered to answer its retry with the original offsets (KIP-98). Sequences and
 * offsets are inclusive; {@code timestampMs} is the largest record timestamp of the batch.
 */
public record RememberedBatch(
        int firstSequence, int lastSequence, long baseOffset, long lastOffset, long timestampMs) {}
