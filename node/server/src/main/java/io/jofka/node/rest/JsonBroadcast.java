package io.jofka.node.rest;

import io.jofka.node.common.Network;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks all other nodes the same question, in JSON. Thread-safe. */
public final class JsonBroadcast<A> {
    private final int self;
    private final Network net;
    private final Network.Call call;
    private final Supplier<List<Integer>> nodes;
    private final Class<A> responseType;

    /** Created on first use. */
    private static final class Codec {
        private static final Jsonb JSON = JsonbBuilder.create();
    }

    /** @param nodes ids of all registered nodes */
    public JsonBroadcast(
            int self, Network net, Network.Call call, Supplier<List<Integer>> nodes, Class<A> responseType) {
        this.self = self;
        this.net = net;
        this.call = call;
        this.nodes = nodes;
        this.responseType = responseType;
    }

    /** Answers the other nodes. */
    public void serve(Function<byte[], A> here) {
        net.serve(call, (_, request) -> CompletableFuture.completedFuture(bytes(here.apply(request))));
    }

    /** Returns this node's answer first. Nodes that do not answer, or have another version, are missing. Blocks. */
    public List<A> ask(byte[] request, int timeoutMs, Supplier<A> here) {
        List<CompletableFuture<byte[]>> asked = nodes.get().stream()
                .filter(node -> node != self)
                .map(node -> net.call(node, call, request, timeoutMs).exceptionally(_ -> new byte[0]))
                .toList();
        List<A> responses = new ArrayList<>();
        responses.add(here.get());
        for (CompletableFuture<byte[]> other : asked) {
            readable(other.join()).ifPresent(responses::add);
        }
        return responses;
    }

    private Optional<A> readable(byte[] response) {
        try {
            return response.length == 0 ? Optional.empty() : Optional.ofNullable(read(response, responseType));
        } catch (JsonbException e) {
            return Optional.empty();
        }
    }

    public static byte[] bytes(Object value) {
        return Codec.JSON.toJson(value).getBytes(StandardCharsets.UTF_8);
    }

    public static <T> T read(byte[] json, Class<T> type) {
        return Codec.JSON.fromJson(new String(json, StandardCharsets.UTF_8), type);
    }
}
