package io.jofka.sdk.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;

/** Sends requests to a node. Thread-safe; blocks, so use virtual threads. */
public interface Transport extends AutoCloseable {
    /**
     * Sends a request and waits for the whole response, whatever its status.
     *
     * @throws NotSent if the node has received nothing of the request
     * @throws IOException if the outcome is unknown, for example after a timeout
     */
    HttpResponse exchange(URI node, HttpRequest request) throws IOException, InterruptedException;

    /**
     * Sends a request whose response is a stream. The timeout of the request ends with the response headers. Closing
     * the stream ends the exchange.
     */
    Streamed open(URI node, HttpRequest request) throws IOException, InterruptedException;

    /** A streamed response. The body of a success is in {@code stream}, that of an error in {@code response}. */
    record Streamed(HttpResponse response, InputStream stream) {}

    /** Aborts all exchanges. */
    @Override
    void close();
}
