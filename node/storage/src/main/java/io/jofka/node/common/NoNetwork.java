package io.jofka.node.common;

import java.util.concurrent.CompletableFuture;

/** The network of a cluster with a single node. Thread-safe. */
public final class NoNetwork implements Network {
    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        return CompletableFuture.failedFuture(new Unreachable("node " + node + " has no address: this node is alone"));
    }

    @Override
    public void serve(Call call, Handler handler) {
        // there is no other node that could call
    }
}
