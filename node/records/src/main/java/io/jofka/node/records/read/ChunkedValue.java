package io.jofka.node.records.read;

import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.Utf8;

/**
 * Sends a large value in chunks, so that a slow client does not keep its JSON in memory.
 *
 * @param flush sends and clears the output
 */
record ChunkedValue(JsonOut out, Runnable flush) {
    /** A multiple of three, so that base64 has padding only at its end. */
    private static final int CHUNK_BYTES = 48 << 10;

    /** Smaller values fit the buffer of a response. */
    static final int MIN_BYTES = 128 << 10;

    /** The bytes must be valid JSON. */
    void json(byte[] bytes, int from, int to, boolean oneLine) {
        out.ascii(",\"value\":");
        for (int at = from; at < to; at += CHUNK_BYTES) {
            int end = Math.min(to, at + CHUNK_BYTES);
            if (oneLine) {
                out.oneLine(bytes, at, end);
            } else {
                out.raw(bytes, at, end);
            }
            flush.run();
        }
    }

    /** Writes text if that is allowed and the bytes are UTF-8, and base64 otherwise. */
    void string(byte[] bytes, int from, int to, boolean allowText) {
        boolean isText = allowText && Utf8.isValid(bytes, from, to);
        out.ascii(isText ? ",\"value\":\"" : ",\"valueBase64\":\"");
        JsonOut quoted = new JsonOut(2 * CHUNK_BYTES);
        int at = from;
        while (at < to) {
            int end = Math.min(to, at + CHUNK_BYTES);
            quoted.length(0);
            if (isText) {
                end = Utf8.wholeCharacters(bytes, at, end);
                quoted.tryString(bytes, at, end);
            } else {
                quoted.base64(bytes, at, end);
            }
            out.raw(quoted.array(), 1, quoted.length() - 1);
            flush.run();
            at = end;
        }
        out.raw('"');
    }
}
