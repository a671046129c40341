package io.jofka.node.storage.log;

import static io.jofka.api.batch.BatchFields.ATTRIBUTES;
import static io.jofka.api.batch.BatchFields.BASE_OFFSET;
import static io.jofka.api.batch.BatchFields.HEADER_SIZE;
import static io.jofka.api.batch.BatchFields.LAST_OFFSET_DELTA;
import static io.jofka.api.batch.BatchFields.LEADER_EPOCH;
import static io.jofka.api.batch.BatchFields.MAX_TIMESTAMP;
import static io.jofka.api.batch.BatchFields.PRODUCER_ID;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the valid batches of a segment. All reads of a log go through it, so that none returns damaged bytes:
 * it records the damage that it meets and throws {@code DamagedRecords}. Not thread-safe. Must be closed to return its
 * buffer.
 */
final class BatchCursor implements AutoCloseable {
    /** Where a walk starts: the position of a batch whose base offset is at least {@code offset}. */
    record Start(int position, long offset) {
        /** At an entry of the index, or at the start of the segment for a negative one. */
        static Start at(Segment segment, SparseIndex index, int entry) {
            return entry < 0
                    ? first(segment)
                    : new Start(index.position(entry), segment.baseOffset() + index.relativeOffset(entry));
        }

        static Start first(Segment segment) {
            return new Start(0, segment.baseOffset());
        }
    }

    private final SegmentReader reader;
    private final @Nullable BufferPool pool;
    private final ByteBuffer window;
    private final SegmentValidator check;
    private final ByteBuffer header;
    private long neededFrom;
    private int position;
    private int size;
    private long nextOffset;

    private BatchCursor(SegmentReader reader, Start start, @Nullable BufferPool pool, int readBytes) {
        this(reader, reader.index().checksums(), start, pool, readBytes);
    }

    private BatchCursor(
            SegmentReader reader, OffsetChecksums checksums, Start start, @Nullable BufferPool pool, int readBytes) {
        this.reader = reader;
        this.pool = pool;
        this.window = pool == null ? ByteBuffer.allocate(readBytes) : pool.acquire();
        this.check = new SegmentValidator(reader, checksums, window, readBytes);
        this.header = check.header();
        this.neededFrom = reader.log().startOffset();
        this.position = start.position();
        this.nextOffset = start.offset();
    }

    /** Creates a walk that is expected to end after about this many bytes. */
    static BatchCursor of(SegmentReader reader, Start start, int bytes) {
        return new BatchCursor(reader, start, reader.log().context.readBuffers(), Math.max(bytes, 4096 + HEADER_SIZE));
    }

    /** Creates a walk for a large part of the segment. */
    static BatchCursor scan(SegmentReader reader, Start start) {
        return new BatchCursor(reader, start, reader.log().context.scanBuffers(), Integer.MAX_VALUE);
    }

    /** Creates a walk of the whole segment, from which its index is built. */
    static BatchCursor withoutIndex(SegmentReader reader) {
        OffsetChecksums none = new OffsetChecksums();
        none.markIncomplete();
        return new BatchCursor(
                reader,
                none,
                Start.first(reader.segment()),
                reader.log().context.scanBuffers(),
                Integer.MAX_VALUE);
    }

    /** Creates a walk that reads this many bytes at once into the heap, for {@link #heapBytes}. */
    static BatchCursor withHeapBuffer(SegmentReader reader, Start start, int bytes) {
        long wanted = Math.min(bytes + 2L * HEADER_SIZE, reader.extent().sizeBytes() - start.position());
        return new BatchCursor(reader, start, null, (int) Math.max(wanted, HEADER_SIZE));
    }

    /** Passes over damage that ends at or below the offset. Damage below the log start offset is always passed. */
    BatchCursor ignoringDamageBelow(long offset) {
        neededFrom = Math.max(neededFrom, offset);
        return this;
    }

    /** Passes over all damage; it is still recorded. */
    BatchCursor ignoringDamage() {
        return ignoringDamageBelow(Long.MAX_VALUE);
    }

    /** Moves to the next batch; false at the end. */
    boolean next() {
        position += size;
        size = 0;
        while (position < reader.extent().sizeBytes()) {
            SegmentDamage.Bytes damage = reader.segment().damage.at(position);
            if (damage == null) {
                String flaw = check.findCorruption(position, nextOffset);
                if (flaw == null) {
                    size = BatchFields.sizeAt(header, 0);
                    nextOffset = lastOffset() + 1;
                    return true;
                }
                damage = check.rangeAt(position, nextOffset, flaw);
                reader.log().integrity.recordDamage(reader.segment(), damage);
            }
            if (damage.toOffset() > neededFrom) {
                throw reader.segment().readFailure(reader.log().integrity.failure(reader.segment(), damage));
            }
            position = damage.toPosition();
            nextOffset = damage.toOffset();
        }
        return false;
    }

    /** Whether the header of the next batch states that it ends beyond the position. Does not check that batch. */
    boolean nextEndsAfter(long limit) {
        return end() < reader.extent().sizeBytes() && (long) end() + check.declaredSize(end()) > limit;
    }

    int position() {
        return position;
    }

    /** File position after the current batch. */
    int end() {
        return position + size;
    }

    /** The offset after the current batch, or after the damage that was passed last. */
    long nextOffset() {
        return nextOffset;
    }

    long baseOffset() {
        return header.getLong(BASE_OFFSET);
    }

    long lastOffset() {
        return baseOffset() + header.getInt(LAST_OFFSET_DELTA);
    }

    int leaderEpoch() {
        return header.getInt(LEADER_EPOCH);
    }

    long maxTimestampMs() {
        return header.getLong(MAX_TIMESTAMP);
    }

    long producerId() {
        return header.getLong(PRODUCER_ID);
    }

    boolean isControl() {
        return (header.getShort(ATTRIBUTES) & BatchFields.CONTROL_FLAG) != 0;
    }

    BatchHeader header() {
        return BatchHeader.read(header, 0);
    }

    /** The checked bytes between two positions if they are in the heap and outlive the walk, or else null. */
    @Nullable
    ByteBuffer heapBytes(int from, int to) {
        return pool == null ? check.loaded(from, to) : null;
    }

    /** Copies the whole batch into a new heap buffer. */
    ByteBuffer load() {
        ByteBuffer loaded = check.loaded(position, end());
        return loaded == null
                ? load(reader.segment(), reader.file(), position, size)
                : ByteBuffer.allocate(size).put(loaded).flip();
    }

    static ByteBuffer load(Segment segment, OpenFile file, int position, int sizeBytes) {
        return load(segment, file, position, ByteBuffer.allocate(sizeBytes));
    }

    static ByteBuffer load(Segment segment, OpenFile file, int position, ByteBuffer bytes) {
        int sizeBytes = bytes.remaining();
        try {
            if (file.file().read(bytes, position) != sizeBytes) {
                throw segment.readFailure(DirectoryHealth.damaged(segment + " ends before " + (position + sizeBytes)));
            }
        } catch (IOException failure) {
            throw segment.readFailure(DirectoryHealth.unreadable(segment + " at position " + position, failure));
        }
        return bytes.flip();
    }

    @Override
    public void close() {
        if (pool != null) {
            pool.release(window);
        }
    }
}
