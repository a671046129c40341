package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.CallFailure;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.shard.UnreadableData;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Delivers requests to shards, on this node or between nodes: the remaining time in milliseconds (4 bytes), the shard (16
 * bytes of topic id, 4 of partition), the request. Thread-safe.
 */
public final class ShardClient<Q> implements ShardRouter.Delivery<Q> {
    private static final int HEAD_BYTES = 4 + UuidBytes.SIZE + 4;
    private static final int GRACE_MS = 500;

    /** Maximum duration of one call; longer waits take another one. */
    private static final int MAX_CALL_MS = 100_000;

    /** Answers a request on this node. */
    @FunctionalInterface
    public interface Local<Q> {
        CompletableFuture<Outcome<?>> ask(TopicPartition shard, Q request, int timeoutMs);
    }

    private final int self;
    private final Network net;
    private final ShardWire<Q> wire;
    private final Local<Q> local;

    /** Serves the requests of other nodes, too. */
    public ShardClient(int self, Network net, ShardWire<Q> wire, Local<Q> local) {
        this.self = self;
        this.net = net;
        this.wire = wire;
        this.local = local;
        net.serve(wire.call(), (_, bytes) -> response(bytes));
    }

    @Override
    public CompletableFuture<Outcome<?>> send(int node, TopicPartition shard, Q request, int timeoutMs) {
        if (node == self) {
            return local.ask(shard, request, timeoutMs);
        }
        int waitMs = Math.min(timeoutMs, MAX_CALL_MS);
        byte[] body = wire.bytes(request);
        ByteBuffer message = ByteBuffer.allocate(HEAD_BYTES + body.length).putInt(waitMs);
        UuidBytes.put(message, shard.topicId()).putInt(shard.partition()).put(body);
        return net.call(node, wire.call(), message.array(), waitMs + GRACE_MS)
                .handle((bytes, failure) -> outcome(node, request, bytes, failure));
    }

    /** The outcome of a call, even if there is no answer or this version cannot read it. */
    private Outcome<?> outcome(int node, Q request, byte @Nullable [] bytes, @Nullable Throwable failure) {
        if (bytes == null) {
            CallFailure why = CallFailure.of("The coordinator, node " + node + ",", failure);
            return new Outcome.Rejected<>(
                    why.notExecuted() ? Fault.COORDINATOR_NOT_AVAILABLE : Fault.OUTCOME_UNKNOWN, why.detail());
        }
        try {
            return wire.outcome(request, bytes);
        } catch (UnreadableData newer) {
            return new Outcome.Rejected<>(
                    Fault.OUTCOME_UNKNOWN, CallFailure.unreadable("The coordinator, node " + node + ",", newer));
        }
    }

    private CompletableFuture<byte[]> response(byte[] bytes) {
        if (bytes.length < HEAD_BYTES) {
            throw new Network.Rejected("the request is truncated: " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int timeoutMs = Math.clamp(in.getInt(), 1, MAX_CALL_MS);
        TopicPartition shard = new TopicPartition(UuidBytes.get(in), in.getInt());
        byte[] body = new byte[in.remaining()];
        in.get(body);
        try {
            return local.ask(shard, wire.request(body), timeoutMs).thenApply(wire::bytes);
        } catch (UnreadableData e) {
            throw new Network.Rejected(String.valueOf(e.getMessage()));
        }
    }
}
