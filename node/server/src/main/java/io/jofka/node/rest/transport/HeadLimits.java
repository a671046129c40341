package io.jofka.node.rest.transport;

import java.util.concurrent.Semaphore;

/**
 * Limits on the size of request lines and headers. Cursors over large topics, in the address or in {@code
 * Last-Event-ID}, are longer than anything else there. They have their own allowance, for a limited number of requests
 * at a time. Thread-safe.
 *
 * @param lineBytes maximum size of a request line without a cursor
 * @param headerBytes maximum size of all headers without a cursor
 * @param cursors permits for requests with a long cursor
 */
record HeadLimits(int lineBytes, int headerBytes, Semaphore cursors) {
    /** The longest cursor and the rest of its address. */
    static final int CURSOR_BYTES = 68 << 10;

    private static final int CURSORS_AT_ONCE = 256;

    static HeadLimits of(TransportConfig config) {
        return new HeadLimits(config.maxRequestLineBytes(), config.maxHeaderBytes(), new Semaphore(CURSORS_AT_ONCE));
    }
}
