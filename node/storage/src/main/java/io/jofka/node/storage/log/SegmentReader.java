package io.jofka.node.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The file and index of a segment, for readers that hold no lock of the log. Every method throws {@link RetiredSegment}
 * if the segment was deleted, truncated or replaced in the meantime. Not thread-safe; must be closed.
 *
 * @param extent that of the segment when this reader was created
 */
record SegmentReader(LogInternals log, Segment segment, SegmentExtent extent, OpenFile file) implements AutoCloseable {
    /** The segment must have records: an empty one may have no file. */
    SegmentReader(LogInternals log, Segment segment) {
        this(log, segment, segment.extent(), acquire(log, segment));
    }

    private static OpenFile acquire(LogInternals log, Segment segment) {
        OpenFile opened = log.context.files().acquire(segment);
        if (opened == null) {
            throw new RetiredSegment();
        }
        return opened;
    }

    /**
     * Returns the sparse index, from memory, its file or the batches.
     *
     * @param active whether the segment was the last one in the list it was taken from
     */
    SparseIndex index(boolean active) {
        SparseIndex index = segment.index(this, active);
        if (index == null) {
            throw new RetiredSegment();
        }
        return index;
    }

    SparseIndex index() {
        return index(segment == log.active());
    }

    /** The start of a walk that reaches the offset. */
    BatchCursor.Start before(long offset) {
        SparseIndex index = index();
        return BatchCursor.Start.at(segment, index, index.floorOffset(offset - segment.baseOffset()));
    }

    /** Reads unchecked bytes, as many as the file has. */
    int read(ByteBuffer target, int position) {
        try {
            return file.file().read(target, position);
        } catch (IOException failure) {
            throw segment.readFailure(DirectoryHealth.unreadable(segment + " at position " + position, failure));
        }
    }

    /** Like {@link #read}, into a new buffer. */
    ByteBuffer bytes(int position, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        var _ = read(bytes, position);
        return bytes.flip();
    }

    @Override
    public void close() {
        file.release();
    }
}
