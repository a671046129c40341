package io.jofka.node.rest.transport;

import io.helidon.common.buffers.BufferData;

/**
 * Removes the chunked encoding from a body that the web server has encoded, regardless of how it is split into writes.
 * Single-threaded.
 */
final class ChunkRemover {
    private static final int HEX = 16;

    private int left;
    private int size;

    /** Call before each body. */
    void begin() {
        left = 0;
        size = 0;
    }

    /** Writes the content of {@code [from, bytes.length)}. Lines between chunks are hexadecimal sizes or empty. */
    void remove(byte[] bytes, int from, BufferData out) {
        int at = from;
        while (at < bytes.length) {
            if (left > 0) {
                int content = Math.min(left, bytes.length - at);
                out.write(bytes, at, content);
                left -= content;
                at += content;
            } else {
                byte next = bytes[at++];
                if (next == '\n') {
                    left = size;
                    size = 0;
                } else if (next != '\r') {
                    size = size * HEX + Character.digit(next, HEX);
                }
            }
        }
    }
}
