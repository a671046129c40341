package io.jofka.api.model;

/**
 * A partition at a cut.
 *
 * @param stableOffset from here on, a transaction counts only if its commit marker is before the end
 */
public record CutPartition(String topic, int partition, long startOffset, long stableOffset, long endOffset) {}
