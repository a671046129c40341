package io.jofka.api.model;

/** The records from {@code endOffset} on are lost; the partition had reached at least {@code knownEndOffset}. */
public record RestoredPartition(
        String topic,
        int partition,
        boolean tiered,
        long startOffset,
        long endOffset,
        long knownEndOffset,
        int cutTransactions) {}
