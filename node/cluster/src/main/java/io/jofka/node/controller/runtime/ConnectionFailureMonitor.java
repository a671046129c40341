package io.jofka.node.controller.runtime;

import io.jofka.node.common.Network;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Forwards calls and reports nodes that refuse connections. Thread-safe. */
record ConnectionFailureMonitor(Network inner, IntConsumer rejected) implements Network {
    static boolean isRejected(@Nullable Throwable failure) {
        return failure instanceof PortClosed || (failure != null && failure.getCause() instanceof PortClosed);
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        CompletableFuture<byte[]> response = inner.call(node, call, request, timeoutMs);
        var _ = response.whenComplete((_, failure) -> {
            if (isRejected(failure)) {
                rejected.accept(node);
            }
        });
        return response;
    }

    @Override
    public void serve(Call call, Handler handler) {
        inner.serve(call, handler);
    }
}
