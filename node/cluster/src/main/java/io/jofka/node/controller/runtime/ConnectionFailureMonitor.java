package io.jofka.node.controller.runtime;

import io.jofka.node.common.Network;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Forwards calls and reports nodes that refuse connections. Thread-safe. */
record ConnectionFailureMonitor(Network inner, IntConsumer refused) implements Network {
    static boolean isRefused(@Nullable Throwable failure) {
        return failure instanceof Refused || (failure != null && failure.getCause() instanceof Refused);
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        CompletableFuture<byte[]> answer = inner.call(node, call, request, timeoutMs);
        var _ = answer.whenComplete((_, failure) -> {
            if (isRefused(failure)) {
                refused.accept(node);
            }
        });
        return answer;
    }

    @Override
    public void serve(Call call, Handler handler) {
        inner.serve(call, handler);
    }
}
