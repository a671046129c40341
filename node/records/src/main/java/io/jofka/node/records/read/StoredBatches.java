package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code GET .../partitions/{p}/batches}: complete record batches as stored. The first batch may start before
 * the requested offset. Headers carry the next offset and the offsets of the partition. Aborted transactions are
 * included, as in Kafka's protocol. Thread-safe.
 */
record StoredBatches(DataContext context, FetchService log, OffsetService offsets) {
    private static final Header TYPE = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.BATCHES);
    private static final HeaderName NEXT_OFFSET = HeaderNames.create("Jofka-Next-Offset");
    private static final HeaderName HIGH_WATERMARK = HeaderNames.create("Jofka-High-Watermark");
    private static final HeaderName LOG_START = HeaderNames.create("Jofka-Log-Start-Offset");
    private static final HeaderName LAST_STABLE = HeaderNames.create("Jofka-Last-Stable-Offset");

    void serve(ServerRequest request, ServerResponse response, TopicPartition partition) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.BATCHES));
        Parameters params = Parameters.of(request);
        int maxBytes = params.integer("maxBytes", 1, context.limits().maxReadBytes(), ReadOptions.DEFAULT_BYTES);
        int waitMs = params.integer("waitMs", 0, ReadOptions.MAX_WAIT_MS, 0);
        Isolation isolation =
                ReadOptions.isolation(params.choice("isolation", "readCommitted", "readCommitted", "readUncommitted"));
        AdmissionLimit limit = context.admission().reads(waitMs);
        limit.acquire(1);
        try {
            OffsetSpec spec = OffsetSpec.of(params, context.clock().wallMs());
            long found = new StartOffsetFinder(context, log, partition, isolation).find(spec, offsets);
            StartOffsetFinder.readFrom(
                    spec,
                    found,
                    start -> fetchAndSend(
                            new FetchRequest(
                                    List.of(new FetchPosition(partition, start, maxBytes)),
                                    waitMs > 0 ? 1 : 0,
                                    maxBytes,
                                    waitMs,
                                    isolation),
                            response));
        } finally {
            limit.release(1);
        }
    }

    private Optional<FetchOutcome.Rejected> fetchAndSend(FetchRequest requested, ServerResponse response) {
        return switch (log.fetchLoaded(requested).getFirst()) {
            case FetchOutcome.Data data -> {
                try (LogSlice slice = data.slice()) {
                    CallerAccess.current().requireValid();
                    send(response, slice, data.offsets());
                    context.metrics().read(0, slice.sizeBytes());
                    CallerAccess.current().recordUsage(QuotaKey.CONSUMER_BYTE_RATE, slice.sizeBytes());
                }
                yield Optional.empty();
            }
            case FetchOutcome.Rejected rejected -> Optional.of(rejected);
            case FetchOutcome.Diverged diverged ->
                throw new IllegalStateException("no leader epoch was sent, yet " + diverged);
        };
    }

    private static void send(ServerResponse response, LogSlice slice, PartitionOffsets now) {
        int size = slice.sizeBytes();
        response.header(TYPE);
        response.header(NEXT_OFFSET, Long.toString(slice.nextOffset()));
        response.header(HIGH_WATERMARK, Long.toString(now.highWatermark()));
        response.header(LOG_START, Long.toString(now.logStartOffset()));
        response.header(LAST_STABLE, Long.toString(now.lastStableOffset()));
        if (size == 0) {
            response.send(new byte[0]);
            return;
        }
        response.contentLength(size);
        try (OutputStream out = response.outputStream()) {
            new ResponseChannel(out).write(slice);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
