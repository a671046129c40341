package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Sends the output of a {@link RecordWriter}: in one piece with its length if possible, otherwise in chunks. */
public final class RecordResponse {
    private static final Header JSON = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.JSON);
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");

    private final ResponseSender responses;
    private final ServerResponse response;
    private final RecordWriter writer;
    private @Nullable OutputStream stream;

    public RecordResponse(DataContext context, ServerResponse response, RecordWriter writer) {
        this.responses = context.responses();
        this.response = response;
        this.writer = writer;
    }

    /** Sends what has been written so far. */
    void flush() {
        writer.send(this::write);
    }

    /** Sends the rest. */
    public void end() {
        if (stream == null && !writer.hasDeferred()) {
            writer.send(whole -> responses.json(response, response.status(), whole));
            return;
        }
        flush();
        try {
            stream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(JsonOut chunk) {
        try {
            stream().write(chunk.array(), 0, chunk.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private OutputStream stream() {
        if (stream == null) {
            response.header(JSON);
            response.header(NO_STORE);
            stream = response.outputStream();
        }
        return stream;
    }
}
