package io.jofka.node.storage.log;

import io.jofka.node.common.Invariant;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/** Whole batches of one segment. Keeps the file open until the slice is closed, even if the segment is deleted. */
final class FileSlice implements LogSlice {
    private final Segment segment;
    private final int position;
    private final int sizeBytes;
    private final long baseOffset;
    private final long nextOffset;
    private final @Nullable ByteBuffer bytes;
    private @Nullable OpenFile file;

    /**
     * Takes a reference of its own to the reader's file.
     *
     * @param bytes the content, if it has been read already
     */
    FileSlice(
            SegmentReader reader,
            int position,
            int sizeBytes,
            long baseOffset,
            long nextOffset,
            @Nullable ByteBuffer bytes) {
        Invariant.check(reader.file().retain(), "the file of %s is closed", reader.segment());
        this.segment = reader.segment();
        this.file = reader.file();
        this.bytes = bytes;
        this.position = position;
        this.sizeBytes = sizeBytes;
        this.baseOffset = baseOffset;
        this.nextOffset = nextOffset;
    }

    @Override
    public int filePosition() {
        return position;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public long baseOffset() {
        return baseOffset;
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public long transferTo(int from, int count, WritableByteChannel target) throws IOException {
        if (from < 0 || count < 0 || from > sizeBytes - count) {
            throw new IndexOutOfBoundsException(from + " + " + count + " of " + sizeBytes);
        }
        return open().file().transferTo((long) position + from, count, target);
    }

    @Override
    public ByteBuffer toBuffer() {
        return bytes == null ? BatchCursor.load(segment, open(), position, sizeBytes) : bytes.duplicate();
    }

    @Override
    public ByteBuffer toBuffer(ByteBuffer reusable) {
        return BatchCursor.load(segment, open(), position, reusable.clear().limit(sizeBytes));
    }

    private OpenFile open() {
        OpenFile held = file;
        if (held == null) {
            throw new IllegalStateException("the slice is closed");
        }
        return held;
    }

    @Override
    public void close() {
        OpenFile held = file;
        file = null;
        if (held != null) {
            held.release();
        }
    }
}
