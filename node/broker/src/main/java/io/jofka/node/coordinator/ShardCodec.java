package io.jofka.node.coordinator;

import org.jspecify.annotations.Nullable;

/** Encodes records of a shard as keys and values of log records. */
public interface ShardCodec<R> {
    byte[] key(R stored);

    /** Returns null for a tombstone. */
    byte @Nullable [] value(R stored);

    /** Throws {@link io.jofka.node.shard.UnreadableData} on anything that this version does not fully understand. */
    R record(byte[] key, byte @Nullable [] value);
}
