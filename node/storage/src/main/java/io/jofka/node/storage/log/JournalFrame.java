package io.jofka.node.storage.log;

import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFile;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * What one flush of the journal writes: a header, entries with bytes that were appended to segments, and padding up to a
 * whole block, so that a torn write cannot harm the frame before it. docs/internals/log-files.md has the format. Not
 * thread-safe.
 */
final class JournalFrame {
    static final int MAX_BYTES = 4 << 20;
    static final int BLOCK_BYTES = Disk.BLOCK_BYTES;

    /** Every frame starts at a multiple of this. */
    static final int SECTOR_BYTES = 512;

    static final int HEADER_BYTES = 28;
    private static final int ENTRY_BYTES = 52;

    private static final int JOURNAL_ID = 4;
    private static final int GENERATION = 12;
    private static final int USED = 20;
    private static final int LENGTH = 24;

    /**
     * Bytes that were appended to a segment.
     *
     * @param logId see {@link JournalLink}
     * @param endOffset the log end offset after them
     */
    record Entry(TopicPartition partition, long logId, long segmentBase, long endOffset, int position, int sizeBytes) {}

    /**
     * A valid frame that was read.
     *
     * @param lengthBytes its length with the padding
     */
    record Stored(long generation, int lengthBytes, ByteBuffer entries) {
        /** Returns the next entry; {@link #bytesOf} has to follow. */
        Entry next() {
            TopicPartition partition = new TopicPartition(UuidBytes.get(entries), entries.getInt());
            return new Entry(
                    partition,
                    entries.getLong(),
                    entries.getLong(),
                    entries.getLong(),
                    entries.getInt(),
                    entries.getInt());
        }

        ByteBuffer bytesOf(Entry entry) {
            ByteBuffer bytes = entries.slice(entries.position(), entry.sizeBytes());
            entries.position(entries.position() + entry.sizeBytes());
            return bytes;
        }
    }

    private final ByteBuffer buffer;
    private final int blockBytes;

    JournalFrame(int capacityBytes, int blockBytes) {
        this.buffer = Arena.ofAuto().allocate(capacityBytes, BLOCK_BYTES).asByteBuffer();
        this.blockBytes = blockBytes;
        clear();
    }

    void clear() {
        buffer.clear().position(HEADER_BYTES);
    }

    boolean isEmpty() {
        return buffer.position() == HEADER_BYTES;
    }

    boolean hasSpaceFor(Entry entry) {
        return ENTRY_BYTES + entry.sizeBytes() <= buffer.remaining();
    }

    /** Adds the entry with its bytes from the file. Adds nothing if it fails or returns false: the file is too short. */
    boolean add(Entry entry, DiskFile segment) throws IOException {
        int bytesAt = buffer.position() + ENTRY_BYTES;
        if (segment.read(buffer.slice(bytesAt, entry.sizeBytes()), entry.position()) != entry.sizeBytes()) {
            return false;
        }
        UuidBytes.put(buffer, entry.partition().topicId())
                .putInt(entry.partition().partition())
                .putLong(entry.logId())
                .putLong(entry.segmentBase())
                .putLong(entry.endOffset())
                .putInt(entry.position())
                .putInt(entry.sizeBytes())
                .position(bytesAt + entry.sizeBytes());
        return true;
    }

    /** The length with the padding. */
    int lengthBytes() {
        return Math.ceilDiv(buffer.position(), blockBytes) * blockBytes;
    }

    /**
     * Completes the frame and returns its bytes.
     *
     * @param atLeastBytes up to this length, zeros follow the frame
     */
    ByteBuffer seal(long journalId, long generation, int atLeastBytes) {
        int used = buffer.position();
        int end = Math.clamp(atLeastBytes, lengthBytes(), buffer.capacity());
        MemorySegment.ofBuffer(buffer.slice(used, end - used)).fill((byte) 0);
        buffer.putLong(JOURNAL_ID, journalId)
                .putLong(GENERATION, generation)
                .putInt(USED, used)
                .putInt(LENGTH, lengthBytes());
        return buffer.putInt(0, crc(buffer, 0, used)).slice(0, end);
    }

    /** Returns the frame that starts at this index, or null if there is no valid one of this journal. */
    static @Nullable Stored read(ByteBuffer bytes, int at, long journalId) {
        if (bytes.limit() - at < HEADER_BYTES || bytes.getLong(at + JOURNAL_ID) != journalId) {
            return null;
        }
        int used = bytes.getInt(at + USED);
        return used < HEADER_BYTES || used > bytes.limit() - at || bytes.getInt(at) != crc(bytes, at, used)
                ? null
                : new Stored(
                        bytes.getLong(at + GENERATION),
                        bytes.getInt(at + LENGTH),
                        bytes.slice(at + HEADER_BYTES, used - HEADER_BYTES));
    }

    private static int crc(ByteBuffer bytes, int at, int used) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(at + JOURNAL_ID, used - JOURNAL_ID));
        return (int) crc.getValue();
    }
}
