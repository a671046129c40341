package io.jofka.node.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The file and index of a segment, for readers that hold no lock of the log. Every method throws {@link RetiredSegment}
 * if the segment was deleted, truncated or replaced in the meantime. Not thread-safe; must be closed.
 */
final class SegmentReader implements AutoCloseable {
    private final LogInternals log;
    private final Segment segment;
    private final SegmentExtent extent;
    private final OpenFile file;

    /** The segment must have records: an empty one may have no file. */
    SegmentReader(LogInternals log, Segment segment) {
        this.log = log;
        this.segment = segment;
        this.extent = segment.extent();
        OpenFile opened = log.context.files().acquire(segment);
        if (opened == null) {
            throw new RetiredSegment();
        }
        this.file = opened;
    }

    LogInternals log() {
        return log;
    }

    Segment segment() {
        return segment;
    }

    /** The extent of the segment when this reader was created. */
    SegmentExtent extent() {
        return extent;
    }

    OpenFile file() {
        return file;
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
    BatchWalk.Start before(long offset) {
        SparseIndex index = index();
        return BatchWalk.Start.at(segment, index, index.floorOffset(offset - segment.baseOffset()));
    }

    /** Reads unchecked bytes, as many as the file has. */
    int read(ByteBuffer target, int position) {
        try {
            return file.file().read(target, position);
        } catch (IOException failure) {
            throw segment.unread(DirectoryHealth.unreadable(segment + " at position " + position, failure));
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
