package io.jofka.node.rest.transport;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import io.helidon.http.WritableHeaders;

/**
 * Framing state of one connection: the version and method of the current request, and whether another request may
 * follow. Reset for each request. Used by the connection's thread; a second thread may read an NDJSON body.
 */
final class HttpExchange {
    /** Tells nginx not to buffer the response. */
    private static final Header UNBUFFERED = HeaderValues.createCached(HeaderNames.create("X-Accel-Buffering"), "no");

    private boolean isHttp10;
    private boolean headOnly;
    private boolean chunked;
    private volatile boolean awaitingContinue;
    private boolean last;

    /**
     * Call after each request line.
     *
     * @param http10 whether the version is HTTP/1.0
     * @param head whether the method is HEAD
     */
    void begin(boolean http10, boolean head) {
        isHttp10 = http10;
        headOnly = head;
        chunked = false;
        awaitingContinue = false;
        last = http10;
    }

    void onRequestHeaders(Headers request) {
        last |= hasToken(request, HeaderValues.CONNECTION_CLOSE);
        boolean body = request.contains(HeaderNames.TRANSFER_ENCODING)
                || (request.contains(HeaderNames.CONTENT_LENGTH)
                        && !request.contains(HeaderValues.CONTENT_LENGTH_ZERO));
        awaitingContinue = body && hasToken(request, HeaderValues.EXPECT_100);
    }

    /** Call when the client has been asked to send its body. */
    void continued() {
        awaitingContinue = false;
    }

    /**
     * Adjusts the response headers before they are sent. If the client announced a body with {@code Expect:
     * 100-continue} and was not asked to send it, the body may or may not follow. The next bytes can therefore not be
     * read as a request (RFC 9110 10.1.1), and the connection must close.
     */
    void onResponseHeaders(WritableHeaders<?> response) {
        if (isHttp10 || awaitingContinue) {
            response.set(HeaderValues.CONNECTION_CLOSE);
        }
        last |= hasToken(response, HeaderValues.CONNECTION_CLOSE);
        if (response.contains(HeaderNames.TRANSFER_ENCODING) && isStream(response)) {
            response.set(UNBUFFERED);
        }
        if (isHttp10 && response.contains(HeaderNames.TRANSFER_ENCODING)) {
            response.remove(HeaderNames.TRANSFER_ENCODING);
            chunked = true;
        }
    }

    /** Avoids splitting the header into tokens in the usual cases, which costs more than parsing it. */
    private static boolean hasToken(Headers headers, Header token) {
        if (!headers.contains(token.headerName())) {
            return false;
        }
        Header header = headers.get(token.headerName());
        return !(header.valueCount() == 1 && header.get().equals("keep-alive")) && headers.containsToken(token);
    }

    private static boolean isStream(Headers response) {
        String type = response.first(HeaderNames.CONTENT_TYPE).orElse("");
        return type.startsWith("text/event-stream") || type.startsWith("application/x-ndjson");
    }

    /** Whether this is the last request of the connection; data after it is not a request (RFC 9112 9.6). */
    boolean isLast() {
        return last;
    }

    /** Whether the client uses HTTP/1.0, which has neither chunked encoding nor interim responses. */
    boolean isHttp10() {
        return isHttp10;
    }

    boolean isHeadOnly() {
        return headOnly;
    }

    /** Whether the web server uses chunked encoding for a client that does not support it. */
    boolean isChunked() {
        return chunked;
    }
}
