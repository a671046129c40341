package io.jofka.node.records.read;

import io.jofka.api.json.Utf8;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.function.Consumer;

/** Sends JSON in chunks while it is encoded, so that a slow client does not keep it in memory. Not thread-safe. */
final class JsonChunks {
    /** A multiple of three, so that base64 has padding only at its end. */
    private static final int CHUNK_BYTES = 24 << 10;

    private final JsonOut out = new JsonOut(3 * CHUNK_BYTES);
    private final JsonOut quoted = new JsonOut(2 * CHUNK_BYTES);
    private final Consumer<JsonOut> client;

    JsonChunks(Consumer<JsonOut> client) {
        this.client = client;
    }

    /** The output, for one small write. */
    JsonOut out() {
        if (out.length() >= CHUNK_BYTES) {
            flush();
        }
        return out;
    }

    void flush() {
        client.accept(out);
        out.length(0);
    }

    /** Copies what is already encoded. */
    void copy(byte[] bytes, int from, int to, boolean oneLine) {
        for (int at = from; at < to; at += CHUNK_BYTES) {
            int end = Math.min(to, at + CHUNK_BYTES);
            if (oneLine) {
                out().oneLine(bytes, at, end);
            } else {
                out().raw(bytes, at, end);
            }
        }
    }

    /** Writes valid UTF-8 as text, or any bytes as base64. */
    void string(byte[] bytes, int from, int to, boolean asText) {
        out.raw('"');
        int at = from;
        while (at < to) {
            int end = Math.min(to, at + CHUNK_BYTES);
            quoted.length(0);
            if (asText) {
                end = Utf8.wholeCharacters(bytes, at, end);
                quoted.tryString(bytes, at, end);
            } else {
                quoted.base64(bytes, at, end);
            }
            out().raw(quoted.array(), 1, quoted.length() - 1);
            at = end;
        }
        out.raw('"');
    }
}
