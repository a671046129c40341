package io.jofka.api.model;

/** The number of records that were redriven or discarded, or would be. */
public record RecordCount(long records) {}
