package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a batch. Each record is copied once, into an array with room for the header. {@link #build} fills in the
 * header and, with a codec, compresses into a second array. Not thread-safe. {@link #reset} prepares the builder for
 * the next batch; buffers returned earlier stay valid.
 *
 * <p>Offsets are dense and start at 0, and timestamps are relative to the first record's, so that the batch passes
 * {@link BatchChecks}. A batch of more than about 2 GiB is a programming error ({@link IllegalStateException}): callers
 * check {@link #sizeBytes} and end a batch long before that.
 */
public final class BatchBuilder {
    private static final int FIRST_CAPACITY = 1024;
    private static final int MAX_CAPACITY = Integer.MAX_VALUE - 64;
    private static final byte[][] NO_NAMES = {};

    private final Compression codec;
    private final int level;

    private byte[] bytes = new byte[FIRST_CAPACITY];
    private int size = BatchFields.HEADER_SIZE;
    private int records;
    /** Offsets without a record. */
    private int skipped;

    private boolean built;
    private long baseTimestamp = -1;
    private long maxTimestamp = -1;

    private long producerId = -1;
    private short producerEpoch = -1;
    private int baseSequence = -1;
    private int flags;

    /**
     * @param level compression level of the codec (gzip 1 to 9, lz4 1 to 17, zstd -131072 to 22), -1 for its default;
     *     ignored for none and snappy
     */
    public BatchBuilder(Compression codec, int level) {
        this.codec = codec;
        this.level = level;
    }

    /** Sets the producer fields (KIP-98). They are kept after {@link #reset}. */
    public BatchBuilder producer(long id, short epoch, int firstSequence) {
        producerId = id;
        producerEpoch = epoch;
        baseSequence = firstSequence;
        return this;
    }

    /** Marks the batch as part of the producer's open transaction. The mark is kept after {@link #reset}. */
    public BatchBuilder transactional() {
        flags |= BatchFields.TRANSACTIONAL_FLAG;
        return this;
    }

    BatchBuilder control() {
        flags |= BatchFields.CONTROL_FLAG;
        return this;
    }

    /**
     * Copies a record into the batch, without moving the positions of the buffers. The timestamp is in milliseconds
     * since 1970, -1 for none.
     */
    public void append(
            long timestampMs, @Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        int keyLength = key == null ? -1 : key.remaining();
        int valueLength = value == null ? -1 : value.remaining();
        byte[][] names = namesOf(headers);
        int at = begin(timestampMs, keyLength, valueLength, names, headers);
        at = put(bytes, at, key, keyLength);
        at = put(bytes, at, value, valueLength);
        end(at, names, headers);
    }

    /** Like {@link #append}, without an object for the key and one for the value. */
    public void appendBytes(
            long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        byte[][] names = namesOf(headers);
        int at = begin(timestampMs, length(key), length(value), names, headers);
        at = put(bytes, at, key);
        at = put(bytes, at, value);
        end(at, names, headers);
    }

    private static int length(byte @Nullable [] part) {
        return part == null ? -1 : part.length;
    }

    /** Makes room for a record and writes what comes before its key. */
    private int begin(long timestampMs, int keyLength, int valueLength, byte[][] names, List<RecordHeader> headers) {
        if (built) {
            throw new IllegalStateException("the batch is built; reset the builder first");
        }
        if (records == 0) {
            baseTimestamp = timestampMs;
            maxTimestamp = timestampMs;
        } else if (timestampMs > maxTimestamp) {
            maxTimestamp = timestampMs;
        }
        long timestampDelta = timestampMs - baseTimestamp;
        long body = 1L
                + Varints.sizeOf(timestampDelta)
                + Varints.sizeOf(offsetCount())
                + Varints.sizeOf(keyLength)
                + Math.max(0, keyLength)
                + Varints.sizeOf(valueLength)
                + Math.max(0, valueLength)
                + Varints.sizeOf(names.length);
        for (int i = 0; i < names.length; i++) {
            ByteBuffer headerValue = headers.get(i).value();
            int length = headerValue == null ? -1 : headerValue.remaining();
            body += Varints.sizeOf(names[i].length) + names[i].length + Varints.sizeOf(length) + Math.max(0, length);
        }
        ensure(body + 5);
        byte[] out = bytes;
        int at = Varints.put(out, size, (int) body);
        out[at++] = 0; // record attributes
        at = Varints.put(out, at, timestampDelta);
        return Varints.put(out, at, offsetCount());
    }

    private void end(int from, byte[][] names, List<RecordHeader> headers) {
        byte[] out = bytes;
        int at = Varints.put(out, from, names.length);
        for (int i = 0; i < names.length; i++) {
            byte[] name = names[i];
            at = Varints.put(out, at, name.length);
            System.arraycopy(name, 0, out, at, name.length);
            ByteBuffer headerValue = headers.get(i).value();
            at = put(out, at + name.length, headerValue, headerValue == null ? -1 : headerValue.remaining());
        }
        size = at;
        records++;
    }

    public int recordCount() {
        return records;
    }

    /** Leaves offsets without a record, as compaction does. The batch then passes only the checks for stored batches. */
    public void skip(int offsets) {
        skipped = Math.addExact(skipped, offsets);
    }

    /** The number of offsets that the batch covers. */
    public int offsetCount() {
        return records + skipped;
    }

    /** Uncompressed size of the batch in bytes, including the header; the final size if there is no codec. */
    public int sizeBytes() {
        return size;
    }

    /** Returns the maximum number of bytes that a record with these parts adds to {@link #sizeBytes}. */
    public static long upperBound(@Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        return upperBound(key == null ? 0 : key.remaining(), value == null ? 0 : value.remaining(), headers);
    }

    /** Like the other method, for a key and a value of these lengths. */
    public static long upperBound(int keyLength, int valueLength, List<RecordHeader> headers) {
        long bound = 5 + 1 + 10 + 5 + 5 + 5 + 5;
        bound += keyLength;
        bound += valueLength;
        for (int i = 0; i < headers.size(); i++) {
            ByteBuffer value = headers.get(i).value();
            bound += 10 + 3L * headers.get(i).name().length() + (value == null ? 0 : value.remaining());
        }
        return bound;
    }

    /**
     * Completes the batch and returns it as a heap buffer, from position 0 to the limit. The builder does not use the
     * buffer any more.
     *
     * @param baseOffset offset of the first record; 0 if a leader assigns it later
     * @param leaderEpoch -1 if a leader sets it later
     */
    public ByteBuffer build(long baseOffset, int leaderEpoch) {
        if (built || offsetCount() == 0) {
            throw new IllegalStateException(built ? "the batch is built already" : "a batch has at least one record");
        }
        built = true;
        ByteBuffer batch = BatchBytes.finish(bytes, size, codec, level);
        if (codec == Compression.NONE) {
            bytes = new byte[0];
        }
        BatchHeader header = new BatchHeader(
                baseOffset,
                batch.limit(),
                leaderEpoch,
                (short) (flags | codec.id()),
                offsetCount() - 1,
                baseTimestamp,
                maxTimestamp,
                producerId,
                producerEpoch,
                baseSequence,
                records);
        BatchBytes.putHeader(batch, header);
        return batch;
    }

    /** Discards the records. Codec, producer fields and transaction mark are kept. */
    public void reset() {
        if (bytes.length == 0) {
            // the array now belongs to the previous batch; the next batch is likely to have a similar size
            bytes = new byte[Math.max(FIRST_CAPACITY, size + size / 16)];
        }
        size = BatchFields.HEADER_SIZE;
        records = 0;
        skipped = 0;
        built = false;
        baseTimestamp = -1;
        maxTimestamp = -1;
    }

    private static byte[][] namesOf(List<RecordHeader> headers) {
        if (headers.isEmpty()) {
            return NO_NAMES;
        }
        byte[][] names = new byte[headers.size()][];
        for (int i = 0; i < names.length; i++) {
            names[i] = headers.get(i).name().getBytes(StandardCharsets.UTF_8);
        }
        return names;
    }

    private static int put(byte[] out, int at, @Nullable ByteBuffer part, int length) {
        int from = Varints.put(out, at, length);
        if (part == null) {
            return from;
        }
        part.get(part.position(), out, from, length);
        return from + length;
    }

    private static int put(byte[] out, int at, byte @Nullable [] part) {
        int from = Varints.put(out, at, length(part));
        if (part == null) {
            return from;
        }
        System.arraycopy(part, 0, out, from, part.length);
        return from + part.length;
    }

    private void ensure(long more) {
        long needed = size + more;
        if (needed > bytes.length) {
            if (needed > MAX_CAPACITY) {
                throw new IllegalStateException("a batch of " + needed + " bytes is not possible");
            }
            bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_CAPACITY, Math.max(needed, 2L * bytes.length)));
        }
    }
}
