package io.jofka.api.model;

/**
 * A partition of a queue.
 *
 * @param startOffset the lowest offset that is neither done nor dead
 * @param lag the records from there on that are neither done nor dead
 */
public record QueuePartition(String topic, int partition, long startOffset, long lag) {}
