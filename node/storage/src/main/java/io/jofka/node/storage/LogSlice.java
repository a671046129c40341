package io.jofka.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;

/**
 * A range of whole batches in one segment file. Keeps the file open until closed. Not thread-safe, but may be handed
 * from one thread to another.
 */
public interface LogSlice extends AutoCloseable {
    /** A slice without records, for a read at this offset. */
    static LogSlice empty(long offset) {
        return new EmptySlice(offset);
    }

    /** Batches on the heap, from position 0 to the limit. */
    static LogSlice of(ByteBuffer batches, long baseOffset, long nextOffset) {
        return new MemorySlice(List.of(batches), baseOffset, nextOffset, () -> {});
    }

    int sizeBytes();

    /** The number of bytes before the slice in its segment file; 0 if it has no file. */
    default int filePosition() {
        return 0;
    }

    /** Base offset of the first batch; undefined when empty. */
    long baseOffset();

    /** Offset after the last batch; the requested offset when empty. */
    long nextOffset();

    /**
     * Transfers up to {@code count} bytes, starting at {@code from} (relative to the slice), to the channel, with
     * sendfile where possible. Returns the number of bytes transferred, which may be smaller. Exceptions come from the
     * channel, usually because the peer disconnected.
     */
    long transferTo(int from, int count, WritableByteChannel target) throws IOException;

    /** Reads all bytes into a heap buffer, for callers that decode them. */
    ByteBuffer toBuffer();

    /** Like {@link #toBuffer()}, but may overwrite and return the caller's buffer, which must be large enough. */
    default ByteBuffer toBuffer(ByteBuffer reusable) {
        return toBuffer();
    }

    @Override
    void close();

    default boolean isEmpty() {
        return sizeBytes() == 0;
    }
}
