package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.ServerConnectionException;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.stream.GuardedStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Streams records in a format that cannot report errors, so a read that would leave out a record fails: with a problem until
 * the first bytes are sent, and later by breaking the connection. Serves one request.
 */
public final class CompleteStream implements RecordSink {
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");

    /** Keeps browsers from interpreting record values as HTML. */
    private static final Header NO_SNIFF = HeaderValues.createCached("X-Content-Type-Options", "nosniff");

    private static final int CHUNK_BYTES = 128 << 10;

    private final DataContext context;
    private final ServerResponse response;
    private final RecordPrinter printer;
    private final JsonOut out = new JsonOut(CHUNK_BYTES >> 4);
    private @Nullable GuardedStream stream;
    private @Nullable Problem failure;
    private boolean isComplete;

    public CompleteStream(DataContext context, ServerResponse response, RecordPrinter printer) {
        this.context = context;
        this.response = response;
        this.printer = printer;
    }

    /** @param read passes all records to this stream, or throws a problem */
    public void send(Runnable read) {
        try {
            printer.heading(out);
            read.run();
            flush();
            isComplete = true;
        } catch (ProblemException incomplete) {
            if (stream == null) {
                throw incomplete;
            }
            throw new ServerConnectionException("the response is incomplete", incomplete);
        } finally {
            if (stream != null) {
                stream.close();
            }
        }
    }

    /** @param skipsFailed whether to leave out the records on which a filter fails */
    public void copy(PagedRead reading, ReadOptions options, long maxRecords, boolean skipsFailed) {
        for (long left = maxRecords; left > 0; ) {
            MultiPartitionReader.Result page = reading.next(
                    options.withRecords((int) Math.min(left, context.limits().maxReadRecords())), this);
            requireAllRecords(page, reading.progress().filter(progress -> progress.failed() > 0 && !skipsFailed));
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

    private void requireAllRecords(MultiPartitionReader.Result page, Optional<PagedRead.Progress> failed) {
        if (failure != null) {
            throw new ProblemException(failure);
        } else if (!page.deletedRanges().isEmpty()) {
            throw new ProblemException(Fault.OFFSET_OUT_OF_RANGE, "Records were deleted before they were read.");
        } else if (failed.isPresent()) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "This format needs a filter that works on every record; pages and NDJSON streams count those on which it fails, "
                            + "and skipFailed=true leaves them out of a file. "
                            + failed.get().firstFailure());
        }
    }

    /** Throws a problem if the format cannot hold the record. */
    public void print(int partition, LogRecord record) {
        printer.print(partition, record, out);
        if (out.length() >= CHUNK_BYTES) {
            flush();
        }
    }

    @Override
    public void record(Position position, LogRecord record) {
        try {
            if (failure == null) {
                print(position.partition().partition(), record);
            }
        } catch (ProblemException unprintable) {
            failure = unprintable.problem();
        }
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        failure = Problem.of(
                Fault.INVALID_RECORD,
                "The record at offset " + offset + " of partition "
                        + position.partition().partition() + " is unreadable: " + why);
    }

    /** Nothing waits for the end of a page. */
    @Override
    public long decodedBytes() {
        return 0;
    }

    /** What exceeds a chunk counts against the node's memory while the client reads it. */
    private void flush() {
        if (stream == null) {
            printer.setHeaders(response.header(NO_STORE).header(NO_SNIFF));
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
