package io.jofka.node.kafka;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/** The result of a handler. */
public sealed interface HandlerReply {
    /** The response is ready. */
    record Now(ApiMessage body) implements HandlerReply {}

    /**
     * The response is ready and refers to open slices of the log, which are closed after it was sent or failed to be
     * sent.
     */
    record WithSlices(ApiMessage body, List<SliceRecords> slices) implements HandlerReply {}

    /**
     * The response follows later. Subsequent requests are processed in the meantime; responses keep the order of the
     * requests.
     */
    record Later(CompletableFuture<HandlerReply> reply) implements HandlerReply {}

    /**
     * The request must wait before it can be processed. Until then, the connection is not read, which slows down
     * clients that send more than this node can handle. {@code rest} waits on the connection's thread and completes the
     * request.
     */
    record Blocked(Supplier<HandlerReply> rest) implements HandlerReply {}

    /** No response is sent (produce with acks=0). */
    record None() implements HandlerReply {}

    HandlerReply NONE = new None();

    /** Combines the parts, in order, into one response once all are complete. */
    static <R> HandlerReply combine(List<CompletableFuture<R>> parts, Function<List<R>, ? extends ApiMessage> all) {
        return new Later(CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(_ -> new Now(all.apply(
                        parts.stream().map(CompletableFuture::resultNow).toList()))));
    }
}
