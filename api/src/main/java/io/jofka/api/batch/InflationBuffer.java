package io.jofka.api.batch;

import io.jofka.api.fault.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Receives inflated bytes, in an array that grows with the actual data up to a limit. Not thread-safe. */
final class InflationBuffer {
    private final int limit;
    private byte[] bytes = {};
    private int size;

    InflationBuffer(int limit) {
        this.limit = limit;
    }

    byte[] bytes() {
        return bytes;
    }

    int size() {
        return size;
    }

    int free() {
        return bytes.length - size;
    }

    /** Counts {@code count} bytes that the caller has written at {@link #size}. */
    void advance(int count) {
        size += count;
    }

    /** Makes room for exactly {@code count} more bytes. Fails if they exceed the limit. */
    void require(int count) {
        if (count > limit - size) {
            throw tooLarge();
        }
        ensureCapacity(count);
    }

    /** Makes room for up to {@code count} more bytes, as far as the limit allows. */
    void ensureCapacity(int count) {
        if (count > bytes.length - size) {
            long needed = (long) size + Math.min(count, limit - size);
            long doubled = Math.min(limit, Math.max(64, 2L * bytes.length));
            // the first request is the codec's estimate, which is usually right
            bytes = Arrays.copyOf(bytes, (int) (bytes.length == 0 ? needed : Math.max(needed, doubled)));
        }
    }

    /** Reads the stream to its end. */
    void fill(InputStream stream) throws IOException {
        while (true) {
            ensureCapacity(1);
            if (free() == 0) {
                if (stream.read() >= 0) {
                    throw tooLarge();
                }
                return;
            }
            int read = stream.read(bytes, size, free());
            if (read < 0) {
                return;
            }
            size += read;
        }
    }

    BadBatch tooLarge() {
        return new BadBatch(
                Fault.RECORD_LIST_TOO_LARGE,
                "The batch inflates to more than the " + limit + " bytes that are allowed for its size.");
    }
}
