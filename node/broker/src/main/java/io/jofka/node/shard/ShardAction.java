package io.jofka.node.shard;

/**
 * Work outside of its shard that a {@link ShardMachine} has done for it. It starts once all records before it are
 * committed, so that another coordinator would start the same; its result comes back as a request.
 */
public interface ShardAction {}
