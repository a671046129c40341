package io.jofka.api.model;

/** The offsets of a partition from {@code startOffset} to before {@code endOffset}, which no record has. */
public record CutGap(String topic, int partition, long startOffset, long endOffset) {}
