package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;

/** Where the shard of a key is coordinated. */
public sealed interface ShardLocation {
    record At(int node) implements ShardLocation {}

    record Nowhere(Fault fault, String detail) implements ShardLocation {}
}
