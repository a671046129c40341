package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * A partition of a queue.
 *
 * @param startOffset the lowest offset that is neither done nor dead
 * @param lag the records from there on that are neither done nor dead
 * @param horizon before this offset, the queue may no longer know how and when a job has ended; null if it knows all
 */
public record QueuePartition(
        String topic,
        int partition,
        long startOffset,
        long lag,
        @Nullable Long horizon) {}
