package io.jofka.node.shard;

/**
 * A side effect outside of the shard that a {@link ShardMachine} requests. It starts once all records before it are
 * committed, so that another coordinator would start the same; its result comes back as a request.
 */
public interface ShardAction {}
