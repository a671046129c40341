package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.ServerConnectionException;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.stream.GuardedStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams the values of a topic as plain lines. This format cannot report errors, so a read that would leave out a record
 * fails: with a problem until the first bytes are sent, and later by breaking the connection. Serves one request.
 */
final class ValueStream implements RecordSink {
    private static final Header TYPE = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    /** Keeps browsers from interpreting record values as HTML. */
    private static final Header NO_SNIFF = HeaderValues.createCached("X-Content-Type-Options", "nosniff");

    private static final int CHUNK_BYTES = 128 << 10;
    private static final List<String> UNSUPPORTED_PARAMETERS = List.of("keyFormat", "maxValueBytes", "progress");

    private final DataContext context;
    private final ServerResponse response;
    private final RecordFormat format;
    private final RecordDecoder decoder;
    private final JsonOut out = new JsonOut(CHUNK_BYTES >> 4);
    private @Nullable GuardedStream stream;
    private @Nullable Problem failure;
    private boolean isComplete;
    private long decodedBytes;

    ValueStream(DataContext context, ServerResponse response, RecordFormat format) {
        this.context = context;
        this.response = response;
        this.format = format;
        this.decoder = context.schemas().decoder(RecordWriter.mayDescribe());
    }

    static void check(Parameters params) {
        UNSUPPORTED_PARAMETERS.stream().filter(params::has).findFirst().ifPresent(name -> {
            throw ProblemException.parameter(name, "'" + name + "' does not apply to plain lines.");
        });
    }

    /** @param maxRecords -1 for no limit */
    void send(PagedRead reading, ReadOptions options, long maxRecords) {
        try {
            copy(reading, options, maxRecords < 0 ? Long.MAX_VALUE : maxRecords);
            flush();
            isComplete = true;
        } catch (ProblemException incomplete) {
            if (stream == null) {
                throw incomplete;
            }
            throw new ServerConnectionException("plain lines are incomplete", incomplete);
        } finally {
            if (stream != null) {
                stream.close();
            }
        }
    }

    private void copy(PagedRead reading, ReadOptions options, long maxRecords) {
        for (long left = maxRecords; left > 0; ) {
            MultiPartitionReader.Result page = reading.next(
                    options.withRecords((int) Math.min(left, context.limits().maxReadRecords())), this);
            requireAllRecords(reading, page);
            left -= page.records();
            boolean isIdle = page.scanned() == 0;
            if (reading.isAtEnd() && (isIdle || options.waitMs() == 0 || reading.isFinished())) {
                return;
            }
            if (left > 0 && (isIdle || reading.isFinished())) {
                throw new ProblemException(
                        page.unavailable().isEmpty()
                                ? Problem.of(
                                        Fault.SEARCH_INCOMPLETE, "The read has stopped before the end of the topic.")
                                : page.unavailable().getFirst().problem());
            }
            if (options.waitMs() > 0) {
                flush();
            }
        }
    }

    private void requireAllRecords(PagedRead reading, MultiPartitionReader.Result page) {
        if (failure != null) {
            throw new ProblemException(failure);
        }
        if (!page.deletedRanges().isEmpty()) {
            throw new ProblemException(Fault.OFFSET_OUT_OF_RANGE, "Records were deleted before they were read.");
        }
        reading.progress().filter(progress -> progress.failed() > 0).ifPresent(progress -> {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Plain lines need a filter that works on every record; JSON and NDJSON count those on which it"
                            + " fails. " + progress.firstFailure());
        });
    }

    @Override
    public void record(Position position, LogRecord record) {
        ByteBuffer value = record.value();
        if (failure == null && value != null && !decode(position, record)) {
            write(value);
        }
        if (failure == null && out.raw('\n').length() >= CHUNK_BYTES) {
            flush();
        }
    }

    /** Returns false for a value without a schema. */
    private boolean decode(Position position, LogRecord record) {
        if (format.value() != RecordFormat.Style.AUTO && format.value() != RecordFormat.Style.SCHEMA) {
            return false;
        }
        int start = out.length();
        try {
            boolean anyId = format.value() == RecordFormat.Style.SCHEMA;
            int id = decoder.decode(position.topic(), RecordPart.VALUE, record, anyId, format.view(), out);
            decodedBytes += out.length() - start;
            return id != RecordDecoder.NO_SCHEMA;
        } catch (InvalidValue invalid) {
            failure = Problem.of(
                    Fault.INVALID_RECORD,
                    "The value at " + formatLocation(position, record.offset())
                            + " cannot be decoded; format=base64 returns its" + " bytes. "
                            + RecordWriter.reason(invalid));
            return true;
        }
    }

    private void write(ByteBuffer value) {
        byte[] bytes = MemberWriter.array(value);
        int from = MemberWriter.from(value);
        int to = from + value.remaining();
        if (format.value() == RecordFormat.Style.BASE64) {
            byte[] encoded = Base64.getEncoder().encode(Arrays.copyOfRange(bytes, from, to));
            out.raw(encoded, 0, encoded.length);
        } else if (format.value() != RecordFormat.Style.TEXT
                && JsonText.isObjectOrArray(bytes, from, to, context.limits().maxJsonDepth())) {
            out.oneLine(bytes, from, to);
        } else {
            out.raw(bytes, from, to);
        }
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        failure = Problem.of(
                Fault.INVALID_RECORD, "The record at " + formatLocation(position, offset) + " is unreadable: " + why);
    }

    private static String formatLocation(Position position, long offset) {
        return "offset " + offset + " of partition " + position.partition().partition();
    }

    @Override
    public long decodedBytes() {
        return decodedBytes;
    }

    /** What exceeds a chunk counts against the node's memory while the client reads it. */
    private void flush() {
        if (stream == null) {
            response.header(TYPE).header(NO_STORE).header(NO_SNIFF);
            stream = context.streams().openFinite(new Body(response.outputStream()), Thread.currentThread());
        }
        long held = Math.max(0, out.length() - CHUNK_BYTES);
        context.admission().expansion().forceAcquire(held);
        try {
            stream.send(out);
        } finally {
            context.admission().expansion().release(held);
        }
        out.length(0);
        out.trim();
    }

    /** Does not end the body of a failed read, so that clients see that it is incomplete. */
    private final class Body extends FilterOutputStream {
        Body(OutputStream target) {
            super(target);
        }

        @Override
        public void write(byte[] bytes, int from, int size) throws IOException {
            super.out.write(bytes, from, size);
        }

        @Override
        public void close() throws IOException {
            if (isComplete) {
                super.close();
            }
        }
    }
}
