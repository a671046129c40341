package io.jofka.node.common;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** An open file. Positions are in bytes. Reads may run alongside one writer. */
public interface DiskFile extends Closeable {
    long sizeBytes() throws IOException;

    /** Writes all remaining bytes of all buffers, in order, starting at {@code position}. */
    void write(ByteBuffer[] sources, long position) throws IOException;

    /**
     * Fills {@code target} from {@code position}. Returns the number of bytes read, fewer than requested only at the
     * end of the file.
     */
    int read(ByteBuffer target, long position) throws IOException;

    /**
     * Transfers bytes to a channel, without copying them through the heap if the system supports it; may transfer
     * fewer.
     */
    long transferTo(long position, long count, WritableByteChannel target) throws IOException;

    /** Makes data and size durable. A failure is final for the log directory: never call this again. */
    void force() throws IOException;

    void truncate(long sizeBytes) throws IOException;

    /** Whether its path leads to another file by now. False if the file system cannot tell. */
    default boolean isReplaced() throws IOException {
        return false;
    }

    @Override
    void close() throws IOException;
}
