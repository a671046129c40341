package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;

/**
 * The JSON response of a read: {@code {"records":[...], ...}}. A small response is sent in one piece with its length. A
 * large one is streamed in chunks as it is built, so that it does not have to fit in memory. Not thread-safe.
 */
public final class JsonPageResponse implements RecordSink {
    private static final int FIRST_BYTES = 8 << 10;
    private static final int CHUNK_BYTES = 128 << 10;

    private final RecordResponse response;
    private final JsonOut out = new JsonOut(FIRST_BYTES);
    private final RecordWriter writer;

    private boolean first = true;

    public JsonPageResponse(DataContext context, ServerResponse response, RecordFormat format, boolean withTopic) {
        this.writer = new RecordWriter(context, out, format, withTopic);
        this.response = new RecordResponse(context, response, writer);
        out.ascii("{\"records\":[");
    }

    @Override
    public void record(Position position, LogRecord record) {
        writer.writeOrUndo(separate(), position, record);
        first = false;
        if (writer.hasDeferred()) {
            response.flush();
        }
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
            response.flush();
        }
        int length = out.length();
        if (!first) {
            out.raw(',');
        }
        return length;
    }

    /** Closes the array. Write the other members, each preceded by a comma, then call {@link #end}. */
    public JsonOut members() {
        return out.raw(']');
    }

    public void end() {
        out.raw('}');
        response.end();
    }
}
