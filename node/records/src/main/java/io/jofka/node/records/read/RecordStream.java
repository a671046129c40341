package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.stream.GuardedStream;
import java.util.List;

/**
 * Streams a whole topic as NDJSON, one record per line. The stream ends at {@code maxRecords}, or at the end of the
 * topic once no new record arrives within {@code waitMs}. The last line contains the cursor to continue from.
 * Thread-safe.
 */
record RecordStream(DataContext context) {
    private static final Header TYPE = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.NDJSON);
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    private static final int CHUNK_BYTES = 128 << 10;

    /** @param maxRecords maximum number of records in the whole stream, -1 for no limit */
    void send(
            ServerRequest request,
            ServerResponse response,
            PagedRead reading,
            ReadOptions options,
            RecordFormat format,
            long maxRecords) {
        response.header(TYPE);
        response.header(NO_STORE);
        try (GuardedStream stream = context.streams().openFinite(response.outputStream(), Thread.currentThread())) {
            Lines lines = new Lines(context, stream, format);
            reading.onProgress(json -> {
                lines.out.raw(json.array(), 0, json.length()).raw('\n');
                lines.flush();
            });
            try {
                List<MultiPartitionReader.Unavailable> unavailable = copy(reading, options, lines, maxRecords);
                lines.out
                        .ascii("{\"cursor\":\"")
                        .ascii(reading.cursor())
                        .ascii("\",\"atEnd\":")
                        .ascii(Boolean.toString(reading.isAtEnd()));
                reading.progress().ifPresent(progress -> progress.write(lines.out.raw(',')));
                TopicPage.writeUnavailable(context.responses(), request, lines.out, unavailable, false);
                lines.out.ascii("}\n");
            } catch (ProblemException rejection) {
                lines.out.ascii("{\"cursor\":\"").ascii(reading.cursor()).ascii("\",\"problem\":");
                context.responses().writeItemProblem(request, lines.out, rejection.problem());
                lines.out.ascii("}\n");
            }
            lines.flush();
        }
    }

    /** Returns the partitions that were unreadable at the end. */
    private List<MultiPartitionReader.Unavailable> copy(
            PagedRead reading, ReadOptions options, Lines lines, long maxRecords) {
        List<MultiPartitionReader.Unavailable> unavailable = List.of();
        long left = maxRecords < 0 ? Long.MAX_VALUE : maxRecords;
        while (left > 0) {
            ReadOptions page =
                    options.withRecords((int) Math.min(left, context.limits().maxReadRecords()));
            MultiPartitionReader.Result result = reading.next(page, lines);
            for (MultiPartitionReader.DeletedRange lag : result.deletedRanges()) {
                lines.out.ascii("{\"lagged\":");
                TopicPage.writeDeletedRange(lines.out, lag, false);
                lines.out.ascii("}\n");
            }
            unavailable = result.unavailable();
            left -= result.records();
            lines.flush();
            if (reading.isFinished()
                    || (result.scanned() == 0 && result.deletedRanges().isEmpty())) {
                return unavailable;
            }
            if (options.waitMs() == 0 && reading.isAtEnd()) {
                return unavailable;
            }
        }
        return unavailable;
    }

    /** Writes records as lines to the response. */
    private static final class Lines implements RecordSink {
        private final JsonOut out = new JsonOut(0);
        private final GuardedStream stream;
        private final RecordWriter writer;

        Lines(DataContext context, GuardedStream stream, RecordFormat format) {
            this.stream = stream;
            this.writer = new RecordWriter(context, out, format, false);
        }

        @Override
        public void record(Position position, LogRecord record) {
            writer.writeOrUndo(out.length(), position, record);
            end();
        }

        @Override
        public long decodedBytes() {
            return writer.decodedBytes();
        }

        @Override
        public void unreadable(Position position, long offset, long lastOffset, String why) {
            writer.unreadable(position.topic(), position.partition().partition(), offset, lastOffset, why);
            end();
        }

        private void end() {
            out.raw('\n');
            if (out.length() >= CHUNK_BYTES || writer.hasDeferred()) {
                flush();
            }
        }

        void flush() {
            boolean hasCaughtUp = out.length() < CHUNK_BYTES;
            writer.send(stream::send);
            if (hasCaughtUp) {
                out.trimIfLarge();
            }
        }
    }
}
