package io.jofka.node.records.produce;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;

/**
 * A stream of any length with one record per line. Lines are batched as they arrive and appended in order.
 * Memory use is bounded: a client that sends without reading the response is slowed down when the {@link ResponseQueue} is full, and
 * disconnected if it makes no progress. Thread-safe.
 */
record StreamProduce(DataContext context, TopicTargets topics, StickyPartitions sticky, BatchAppends appends) {
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    /** Maximum memory of one stream: chunks, the batch being filled, the one in flight and responses. */
    private static final int RESERVED_BYTES = 4 << 20;

    /** The memory that a stream of any length takes at most. */
    long maxBytes() {
        return RESERVED_BYTES + 2L * context.limits().maxLineBytes();
    }

    /** @param reservedBytes at the start. With less than {@link #maxBytes}, the stream ends early if the node runs short of memory */
    void serve(ProduceCall call, StreamFormat format, long reservedBytes) {
        ServerRequest request = call.request();
        if (!request.content().hasEntity()) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The body is empty.");
        }
        try (StreamMemory memory = new StreamMemory(context.admission().bodies(), reservedBytes, maxBytes())) {
            call.response().header(HeaderNames.CONTENT_TYPE, format.mediaType());
            call.response().header(NO_STORE);
            try (ResponseQueue backlog = ResponseQueue.open(
                            call.response().outputStream(),
                            context.streams(),
                            context.admission().bodies(),
                            context.limits().maxResponseBacklogBytes());
                    BodyChunks chunks = BodyChunks.start(request)) {
                new LineProducer(call, this, format, new LineResults(format, backlog), memory)
                        .run(chunks, context.streams()::isClosed);
                backlog.finish();
            }
        }
    }
}
