package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Writes the file that replaces a run of segments. Not thread-safe; must be closed. */
final class CleanedSegment implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;

    private final long baseOffset;
    private final int intervalBytes;
    private final DiskFile file;
    private final DiskReserve reserve;
    private final SparseIndex index = new SparseIndex();
    private final ByteBuffer buffer;
    private int written;
    private int size;
    private long maxTimestampMs = -1;

    /** @param maxBytes expected size of the file, at most */
    CleanedSegment(LogPaths paths, long baseOffset, int intervalBytes, long maxBytes) throws IOException {
        this.baseOffset = baseOffset;
        this.reserve = paths.context().reserve();
        this.intervalBytes = intervalBytes;
        this.buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, maxBytes));
        this.file = paths.context().disk().open(paths.file(LogPaths.name(baseOffset, LogPaths.CLEANED)), true);
        file.truncate(0);
    }

    void add(ByteBuffer batch) throws IOException {
        BatchHeader header = BatchHeader.read(batch, batch.position());
        index.addBatch(
                header.baseOffset() - baseOffset,
                header.nextOffset() - header.baseOffset(),
                size,
                batch.remaining(),
                maxTimestampMs,
                intervalBytes);
        write(batch, header.maxTimestampMs());
    }

    /** Copies damaged bytes as they are, and zeros for those that the file has lost. */
    void copyDamagedBytes(SegmentReader reader, int from, int to) throws IOException {
        for (long at = from; at < to; at += BUFFER_BYTES) {
            write(
                    reader.bytes((int) at, (int) Math.min(to - at, BUFFER_BYTES))
                            .clear(),
                    reader.extent().maxTimestampMs());
        }
    }

    private void write(ByteBuffer batch, long timestampMs) throws IOException {
        size = Math.addExact(size, batch.remaining());
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        if (batch.remaining() > buffer.remaining()) {
            writeBuffer();
        }
        if (batch.remaining() > buffer.remaining()) {
            reserve.requireSpaceToRewrite(batch.remaining());
            written += batch.remaining();
            file.write(new ByteBuffer[] {batch}, written - batch.remaining());
        } else {
            buffer.put(batch);
        }
    }

    private void writeBuffer() throws IOException {
        buffer.flip();
        int count = buffer.remaining();
        reserve.requireSpaceToRewrite(count);
        file.write(new ByteBuffer[] {buffer}, written);
        written += count;
        buffer.clear();
    }

    /** Flushes the content; the directory entry is not durable yet. */
    void finish() throws IOException {
        writeBuffer();
        file.force();
    }

    int sizeBytes() {
        return size;
    }

    long maxTimestampMs() {
        return maxTimestampMs;
    }

    SparseIndex index() {
        return index;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
