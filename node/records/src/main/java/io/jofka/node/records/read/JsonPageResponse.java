package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The JSON response of a read: {@code {"records":[...], ...}}. A small response is sent in one piece with its length. A
 * large one is streamed in chunks as it is built, so that it does not have to fit in memory. Not thread-safe.
 */
public final class JsonPageResponse implements RecordSink {
    private static final Header JSON = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.JSON);
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    private static final int FIRST_BYTES = 8 << 10;
    private static final int CHUNK_BYTES = 128 << 10;

    private final ResponseSender answers;
    private final ServerResponse response;
    private final JsonOut out = new JsonOut(FIRST_BYTES);
    private final RecordWriter writer;

    private @Nullable OutputStream stream;
    private boolean first = true;

    public JsonPageResponse(DataContext context, ServerResponse response, RecordFormat format, boolean withTopic) {
        this.answers = context.answers();
        this.response = response;
        this.writer = new RecordWriter(context, out, format, withTopic);
        writer.streamWith(this::flush);

        out.ascii("{\"records\":[");
    }

    @Override
    public void record(Position position, LogRecord record) {
        writer.writeOrUndo(separate(), position, record);
        first = false;
    }

    @Override
    public long decodedBytes() {
        return writer.decodedBytes();
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        int _ = separate();
        first = false;
        writer.unreadable(position.topic(), position.partition().partition(), offset, lastOffset, why);
    }

    /** Returns the length of the output before the comma. */
    private int separate() {
        if (out.length() >= CHUNK_BYTES) {
            writer.sending(this::flush);
        }
        int length = out.length();
        if (!first) {
            out.raw(',');
        }
        return length;
    }

    private void flush() {
        OutputStream to = stream;
        if (to == null) {
            response.header(JSON);
            response.header(NO_STORE);
            to = response.outputStream();
            stream = to;
        }
        try {
            to.write(out.array(), 0, out.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.length(0);
    }

    /** Closes the array. Write the other members, each preceded by a comma, then call {@link #end}. */
    public JsonOut members() {
        return out.raw(']');
    }

    public void end() {
        out.raw('}');
        writer.sending(this::finish);
    }

    private void finish() {
        OutputStream to = stream;
        if (to == null) {
            answers.json(response, out);
            return;
        }
        flush();
        try {
            to.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
