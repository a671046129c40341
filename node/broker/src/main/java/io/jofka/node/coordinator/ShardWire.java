package io.jofka.node.coordinator;

import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.shard.UnreadableData;

/** Encodes the requests to shards and their outcomes between nodes. Readers throw {@link UnreadableData}. */
public interface ShardWire<Q> {
    Network.Call call();

    byte[] bytes(Q request);

    Q request(byte[] bytes);

    byte[] bytes(Outcome<?> outcome);

    Outcome<?> outcome(Q request, byte[] bytes);
}
