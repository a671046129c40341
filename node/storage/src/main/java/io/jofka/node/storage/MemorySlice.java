package io.jofka.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;

/**
 * Whole batches on the heap. They may be shared, and must not be changed.
 *
 * @param parts each from 0 to its limit
 * @param onClose runs at every call of {@link #close}
 */
public record MemorySlice(List<ByteBuffer> parts, long baseOffset, long nextOffset, Runnable onClose)
        implements LogSlice {
    /** A socket copies each write to direct memory, which its thread keeps. */
    private static final int MAX_WRITE_BYTES = 64 << 10;

    @Override
    public int sizeBytes() {
        return parts.stream().mapToInt(ByteBuffer::limit).sum();
    }

    @Override
    public long transferTo(int from, int count, WritableByteChannel target) throws IOException {
        int at = from;
        for (ByteBuffer part : parts) {
            if (at < part.limit()) {
                return target.write(part.slice(at, Math.min(part.limit() - at, Math.min(count, MAX_WRITE_BYTES))));
            }
            at -= part.limit();
        }
        return 0;
    }

    @Override
    public ByteBuffer toBuffer() {
        return parts.size() == 1 ? parts.getFirst().duplicate() : toBuffer(ByteBuffer.allocate(sizeBytes()));
    }

    @Override
    public ByteBuffer toBuffer(ByteBuffer reusable) {
        reusable.clear();
        parts.forEach(part -> reusable.put(part.duplicate()));
        return reusable.flip();
    }

    @Override
    public void close() {
        onClose.run();
    }
}
