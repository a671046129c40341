package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The header of a version 2 record batch (KIP-98; see docs/internals/format.md): the position of each field, and setters for the
 * few that are changed in place. Buffers are big-endian, heap or direct. No method moves position or limit. {@code
 * position} is that of the first byte of a batch, and all methods except {@link #sizeAt} require a whole batch there.
 */
public final class BatchFields {
    public static final int BASE_OFFSET = 0;
    public static final int LENGTH = 8;
    public static final int LEADER_EPOCH = 12;
    public static final int MAGIC = 16;
    public static final int CRC = 17;
    /** The first byte covered by the CRC, which extends to the end of the batch. */
    public static final int ATTRIBUTES = 21;

    public static final int LAST_OFFSET_DELTA = 23;
    public static final int BASE_TIMESTAMP = 27;
    public static final int MAX_TIMESTAMP = 35;
    public static final int PRODUCER_ID = 43;
    public static final int PRODUCER_EPOCH = 51;
    public static final int BASE_SEQUENCE = 53;
    public static final int RECORD_COUNT = 57;

    /** Size of the header. The records follow it. */
    public static final int HEADER_SIZE = 61;
    /** Size of base offset and length, which the length field does not include. */
    public static final int LOG_OVERHEAD = 12;

    /** The only supported magic. */
    public static final byte CURRENT_MAGIC = 2;

    public static final int CODEC_MASK = 0x07;
    /** If set, every record has the max timestamp of the batch, which the leader wrote. */
    public static final int LOG_APPEND_TIME_FLAG = 0x08;

    public static final int TRANSACTIONAL_FLAG = 0x10;
    public static final int CONTROL_FLAG = 0x20;
    /** If set, the base timestamp is the time after which compaction may remove tombstones (KIP-534). */
    public static final int DELETE_HORIZON_FLAG = 0x40;

    /** All attribute bits that have a meaning. */
    public static final int KNOWN_ATTRIBUTES = 0x7f;

    private BatchFields() {}

    /**
     * Returns the declared size in bytes of the batch at {@code position}, including base offset and length. The size
     * is not checked against the buffer. Returns -1 if there are fewer than {@link #LOG_OVERHEAD} bytes, or if no batch
     * can have that length.
     */
    public static int sizeAt(ByteBuffer buffer, int position) {
        if (position < 0 || buffer.limit() - position < LOG_OVERHEAD) {
            return -1;
        }
        int length = buffer.getInt(position + LENGTH);
        return length < HEADER_SIZE - LOG_OVERHEAD || length > Integer.MAX_VALUE - LOG_OVERHEAD
                ? -1
                : length + LOG_OVERHEAD;
    }

    /** Sets the offset of the first record, which the CRC does not cover. */
    public static void setBaseOffset(ByteBuffer buffer, int position, long offset) {
        buffer.putLong(position + BASE_OFFSET, offset);
    }

    /** Sets the leader epoch, which the CRC does not cover. */
    public static void setLeaderEpoch(ByteBuffer buffer, int position, int epoch) {
        buffer.putInt(position + LEADER_EPOCH, epoch);
    }

    /** Gives all records the leader's timestamp, in milliseconds since 1970, and updates the CRC. */
    public static void setLogAppendTime(ByteBuffer buffer, int position, long timestampMs) {
        short attributes = buffer.getShort(position + ATTRIBUTES);
        buffer.putShort(position + ATTRIBUTES, (short) (attributes | LOG_APPEND_TIME_FLAG));
        buffer.putLong(position + MAX_TIMESTAMP, timestampMs);
        writeCrc(buffer, position);
    }

    /** Sets the largest timestamp of the records, in milliseconds since 1970, and updates the CRC. */
    public static void setMaxTimestamp(ByteBuffer buffer, int position, long timestampMs) {
        buffer.putLong(position + MAX_TIMESTAMP, timestampMs);
        writeCrc(buffer, position);
    }

    /** Sets the producer fields (KIP-98) and updates the CRC. */
    public static void setProducer(ByteBuffer buffer, int position, long id, short epoch, int baseSequence) {
        buffer.putLong(position + PRODUCER_ID, id);
        buffer.putShort(position + PRODUCER_EPOCH, epoch);
        buffer.putInt(position + BASE_SEQUENCE, baseSequence);
        writeCrc(buffer, position);
    }

    /** Whether the stored CRC matches the bytes. False also if there is no whole batch. */
    public static boolean crcMatches(ByteBuffer buffer, int position) {
        int size = sizeAt(buffer, position);
        return size >= 0
                && size <= buffer.limit() - position
                && buffer.getInt(position + CRC) == crcOf(buffer, position, size);
    }

    static void writeCrc(ByteBuffer buffer, int position) {
        buffer.putInt(position + CRC, crcOf(buffer, position, sizeAt(buffer, position)));
    }

    private static int crcOf(ByteBuffer buffer, int position, int size) {
        CRC32C crc = new CRC32C();
        int from = position + ATTRIBUTES;
        int count = size - ATTRIBUTES;
        if (buffer.hasArray()) {
            crc.update(buffer.array(), buffer.arrayOffset() + from, count);
        } else {
            crc.update(buffer.slice(from, count));
        }
        return (int) crc.getValue();
    }
}
