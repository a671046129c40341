package io.jofka.api.model;

/** Where a record is. */
public record RecordAddress(String topic, int partition, long offset) {}
