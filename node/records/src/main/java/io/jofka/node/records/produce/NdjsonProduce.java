package io.jofka.node.records.produce;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;

/**
 * A stream of any length with one record per line. Lines are batched as they arrive and appended in pipelined batches.
 * The response has one line per record, in order, and a summary. Memory use is bounded: a client that sends without
 * reading the response is slowed down when the {@link ResponseQueue} is full, and disconnected if it makes no progress.
 * Thread-safe.
 */
record NdjsonProduce(DataContext context, StickyPartitions sticky, BatchAppends appends) {
    private static final Header TYPE = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.NDJSON);
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    /** Maximum memory of one stream: chunks, the batch being filled, batches in flight and responses. */
    private static final int RESERVED_BYTES = 4 << 20;

    void serve(ProduceCall call) {
        if (call.producer() != null) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Producer headers apply to a single batch, but an NDJSON stream creates many.");
        }
        ServerRequest request = call.request();
        if (request.headers().contains(IdempotentProduce.KEY)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "NDJSON streams do not support Idempotency-Key; send the records as JSON instead.");
        }
        if (TransactionalProduce.isTransactional(call)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "NDJSON streams cannot be part of a transaction; send the records as JSON instead.");
        }
        if (!request.content().hasEntity()) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The body is empty.");
        }
        long reservedBytes = RESERVED_BYTES + 2L * context.limits().maxLineBytes();
        context.admission().bodies().acquire(reservedBytes);
        try {
            call.response().header(TYPE);
            call.response().header(NO_STORE);
            PartitionChooser placement = PartitionChooser.byKey(
                    call.target().partitions(), sticky.of(call.target().topic()));
            try (ResponseQueue backlog = ResponseQueue.open(
                            call.response().outputStream(),
                            context.streams(),
                            context.admission().bodies(),
                            context.limits().maxResponseBacklogBytes());
                    BodyChunks chunks = BodyChunks.start(request)) {
                LineResults results = new LineResults(call, context.responses(), backlog);
                new LineProducer(call, context.limits(), context.clock(), placement, appends, results)
                        .run(chunks, context.streams()::isClosed);
                backlog.finish();
            }
        } finally {
            context.admission().bodies().release(reservedBytes);
        }
    }
}
