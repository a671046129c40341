package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record read from a batch. Key, value and header values are views of the batch (or of its inflated bytes): do not
 * modify them, and do not use them after the batch has been overwritten. {@code timestampMs} is in milliseconds since
 * 1970, -1 if the sender gave none.
 */
public record LogRecord(
        long offset,
        long timestampMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<RecordHeader> headers) {
    /** A copy that does not keep the batch in memory. */
    public LogRecord copy() {
        List<RecordHeader> copies = headers instanceof LazyHeaders lazy
                ? lazy.copy()
                : headers.stream()
                        .map(header -> new RecordHeader(header.name(), copyOf(header.value())))
                        .toList();
        return new LogRecord(offset, timestampMs, copyOf(key), copyOf(value), copies);
    }

    private static @Nullable ByteBuffer copyOf(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? null
                : ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }
}
