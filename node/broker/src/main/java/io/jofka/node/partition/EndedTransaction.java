package io.jofka.node.partition;

/** A transaction that a marker ended; {@code lastOffset} is the offset of the marker. */
public record EndedTransaction(long producerId, long firstOffset, long lastOffset, boolean aborted) {}
