package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import org.jspecify.annotations.Nullable;

/**
 * A record in the log of a shard.
 *
 * @param value null for a tombstone
 */
public record QueueRecord(StoredKey key, @Nullable StoredValue value) {}
