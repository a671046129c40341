package io.jofka.node.rest.stream;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.rest.data.json.JsonOut;

/**
 * Encodes server-sent events (WHATWG HTML 9.2). The fields of an event may come in any order; {@link #end} completes it.
 * Not thread-safe.
 */
public final class SseEncoder {
    public static final String MEDIA_TYPE = "text/event-stream";

    private static final Header TYPE = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MEDIA_TYPE);
    private static final Header NO_STORE = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");

    private final JsonOut out;
    private boolean inData;

    public SseEncoder(JsonOut out) {
        this.out = out;
    }

    /** Sets the headers of a response that consists of events. */
    public static ServerResponse headers(ServerResponse response) {
        return response.header(TYPE).header(NO_STORE);
    }

    /** Time that the client waits before it reconnects. */
    public SseEncoder retry(int ms) {
        out.ascii("retry: ").number(ms).raw('\n');
        return this;
    }

    /** The position to which the client returns when it reconnects. */
    public SseEncoder id(String id) {
        out.ascii("id: ").ascii(id).raw('\n');
        return this;
    }

    public SseEncoder event(String name) {
        out.ascii("event: ").ascii(name).raw('\n');
        return this;
    }

    /** Write one line of JSON to the returned output, then call {@link #end}. */
    public JsonOut data() {
        inData = true;
        return out.ascii("data: ");
    }

    /** Without data, the client keeps only the id and the time to reconnect. */
    public void end() {
        out.ascii(inData ? "\n\n" : "\n");
        inData = false;
    }

    /** Keeps an idle connection open; clients ignore comments. */
    public void comment(String text) {
        out.raw(':').ascii(text).ascii("\n\n");
    }
}
