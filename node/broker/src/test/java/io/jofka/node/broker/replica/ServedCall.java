package io.jofka.node.broker.replica;

import io.jofka.node.common.Network;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps the one handler that is served, for a simulation that carries the calls by itself. */
final class ServedCall implements Network {
    private @Nullable Handler handler;

    Handler handler() {
        return Objects.requireNonNull(handler);
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        return CompletableFuture.failedFuture(new Unreachable("not in a simulation"));
    }

    @Override
    public void serve(Call call, Handler served) {
        handler = served;
    }
}
