package io.jofka.api.model;

/** The place of a record in its topic. */
public record PartitionRecord(int partition, long offset) {}
