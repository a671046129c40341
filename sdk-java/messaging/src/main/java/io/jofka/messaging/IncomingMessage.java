package io.jofka.messaging;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** A record as a message. Only its first acknowledgement or nack counts. Thread-safe. */
final class IncomingMessage implements Message<Object> {
    private final @Nullable Object payload;
    private final Runnable onAck;
    private final Function<Throwable, CompletionStage<Void>> onNack;
    private final AtomicBoolean isSettled = new AtomicBoolean();

    IncomingMessage(@Nullable Object payload, Runnable onAck, Function<Throwable, CompletionStage<Void>> onNack) {
        this.payload = payload;
        this.onAck = onAck;
        this.onNack = onNack;
    }

    @Override
    public @Nullable Object getPayload() {
        return payload;
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> {
            if (isSettled.compareAndSet(false, true)) {
                onAck.run();
            }
            return CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return why ->
                isSettled.compareAndSet(false, true) ? onNack.apply(why) : CompletableFuture.completedFuture(null);
    }
}
