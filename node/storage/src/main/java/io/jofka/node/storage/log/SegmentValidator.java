package io.jofka.node.storage.log;

import static io.jofka.api.batch.BatchFields.ATTRIBUTES;
import static io.jofka.api.batch.BatchFields.BASE_OFFSET;
import static io.jofka.api.batch.BatchFields.CURRENT_MAGIC;
import static io.jofka.api.batch.BatchFields.HEADER_SIZE;
import static io.jofka.api.batch.BatchFields.LAST_OFFSET_DELTA;
import static io.jofka.api.batch.BatchFields.LEADER_EPOCH;
import static io.jofka.api.batch.BatchFields.MAGIC;

import io.jofka.api.batch.BatchFields;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Checks the bytes of a segment. The CRC of a batch does not cover its length, base offset and leader epoch: a wrong
 * length fails the CRC, the offsets must agree with the {@link OffsetChecksums} and fit between those of the neighboring
 * batches, and the epoch must be the one in the log's epoch table. Not thread-safe.
 */
final class SegmentValidator {
    /** After this many consecutive valid headers, a position is accepted as a real batch boundary. */
    private static final int MAX_HEADERS_TO_VERIFY = 1_000;

    private final LogInternals log;
    private final Segment segment;
    private final SegmentExtent extent;
    private final SegmentReader reader;
    private final OffsetChecksums checksums;
    private final ByteBuffer window;
    private final int readBytes;
    private final ByteBuffer header = ByteBuffer.allocate(HEADER_SIZE);
    private final CRC32C crc = new CRC32C();
    private int windowStart;
    private int windowEnd;
    private OffsetChecksums.@Nullable Span matched;

    /** @param readBytes how much of the window to fill at a time */
    SegmentValidator(SegmentReader reader, OffsetChecksums checksums, ByteBuffer window, int readBytes) {
        this.log = reader.log();
        this.segment = reader.segment();
        this.extent = reader.extent();
        this.reader = reader;
        this.checksums = checksums;
        this.window = window;
        this.readBytes = Math.min(readBytes, window.capacity());
    }

    /** The header of the batch that was checked last. */
    ByteBuffer header() {
        return header;
    }

    /** The size that the header at the position states; negative if there is no such header. */
    int declaredSize(int position) {
        return load(position, HEADER_SIZE) ? BatchFields.sizeAt(window, position - windowStart) : -1;
    }

    /**
     * What is wrong with the batch at the position; null if nothing is.
     *
     * @param expected the offset after the previous batch
     */
    @Nullable
    String findCorruption(int position, long expected) {
        return findCorruption(position, expected, checksums.isComplete());
    }

    /** @param continues whether the batch must start at the expected offset unless a checksum covers it */
    private @Nullable String findCorruption(int position, long expected, boolean continues) {
        if (!load(position, HEADER_SIZE)) {
            return missingBytes();
        }
        header.put(0, window, position - windowStart, HEADER_SIZE);
        int size = BatchFields.sizeAt(header, 0);
        if (size < HEADER_SIZE || size > extent.sizeBytes() - position || header.get(MAGIC) != CURRENT_MAGIC) {
            return "a batch header is invalid";
        }
        long base = header.getLong(BASE_OFFSET);
        long last = base + header.getInt(LAST_OFFSET_DELTA);
        if (base < expected || last < base || last >= extent.endOffset()) {
            return "the offsets of a batch are wrong";
        }
        OffsetChecksums.Span span = isMatched(position) ? matched : checksums.at(position);
        if (span == null ? continues && base > expected : !matches(span)) {
            return "the offsets of a batch are wrong";
        }
        int epoch = log.epochs().epochAt(last);
        if (epoch >= 0 && epoch != header.getInt(LEADER_EPOCH)) {
            return "the leader epoch of a batch is wrong";
        }
        int end = position + size;
        crc.reset();
        for (int from = position + ATTRIBUTES; from < end; from = windowEnd) {
            if (!load(from, 1, end - from + HEADER_SIZE)) {
                return missingBytes();
            }
            crc.update(window.limit(Math.min(end, windowEnd) - windowStart).position(from - windowStart));
            window.clear();
        }
        if ((int) crc.getValue() != header.getInt(BatchFields.CRC)) {
            return "the CRC of a batch is wrong";
        }
        boolean overlapsNext = span == null
                && base > expected
                && end < extent.sizeBytes()
                && load(end, HEADER_SIZE)
                && overlaps(end, expected, last);
        return overlapsNext ? "the offsets of a batch are wrong" : null;
    }

    private boolean isMatched(int position) {
        return matched != null && matched.from() <= position && position < matched.to();
    }

    /** Leaves the window where it is: the span may start before it, or end after it. */
    private boolean matches(OffsetChecksums.Span span) {
        if (span.equals(matched)) {
            return true;
        }
        ByteBuffer bytes = loaded(span.from(), span.from() + span.headerBytes());
        int found = OffsetChecksums.Span.checksumOf(
                bytes == null ? reader.bytes(span.from(), span.headerBytes()) : bytes, segment.baseOffset());
        matched = found == span.checksum() ? span : null;
        return matched != null;
    }

    /** A base offset that has risen looks like a gap, but the next batch then starts within or before this one. */
    private boolean overlaps(int next, long expected, long last) {
        long base = window.getLong(next - windowStart);
        return base > expected && base <= last;
    }

    private String missingBytes() {
        return reader.file().isMissing() ? "the file is missing" : "the file is too short";
    }

    /** The damaged bytes that start at a position with this flaw and end at the next valid batch. */
    SegmentDamage.Bytes rangeAt(int position, long expected, String flaw) {
        for (int at = position + 1; load(at, HEADER_SIZE); at++) {
            if (window.get(at - windowStart + MAGIC) == CURRENT_MAGIC
                    && window.getLong(at - windowStart) > expected
                    && findCorruption(at, expected, false) == null
                    && isContinued(at)
                    && isOutermost(at)) {
                return new SegmentDamage.Bytes(position, at, expected, header.getLong(BASE_OFFSET), flaw);
            }
        }
        return new SegmentDamage.Bytes(position, extent.sizeBytes(), expected, extent.endOffset(), flaw);
    }

    /** After damage, only what follows the batch that was just checked can show that its offsets have changed too. */
    private boolean isContinued(int position) {
        int end = position + BatchFields.sizeAt(header, 0);
        long next = header.getLong(BASE_OFFSET) + header.getInt(LAST_OFFSET_DELTA) + 1;
        if (!checksums.isComplete() || isMatched(position) || checksums.at(end) != null) {
            return true;
        }
        return end == extent.sizeBytes()
                ? next == extent.endOffset()
                : !load(end, HEADER_SIZE)
                        || window.get(end - windowStart + MAGIC) != CURRENT_MAGIC
                        || window.getLong(end - windowStart) == next;
    }

    /**
     * Whether the headers from here on lead to a known start of a batch. A record's value can contain a valid batch,
     * which must not be taken for one of the log.
     */
    private boolean isOutermost(int position) {
        SparseIndex index = segment.loadedIndex();
        int entry = index == null ? 0 : index.floorPosition(position - 1L) + 1;
        int known = index != null && entry < index.count()
                ? Math.min(index.position(entry), extent.sizeBytes())
                : extent.sizeBytes();
        int at = position;
        for (int headers = 0; at < known && headers < MAX_HEADERS_TO_VERIFY && load(at, HEADER_SIZE); headers++) {
            int size = BatchFields.sizeAt(window, at - windowStart);
            if (size < HEADER_SIZE || size > known - at || window.get(at - windowStart + MAGIC) != CURRENT_MAGIC) {
                return false;
            }
            at += size;
        }
        return true;
    }

    /** The bytes between two positions if the window still has them, or else null. */
    @Nullable
    ByteBuffer loaded(int from, int to) {
        return from >= windowStart && to <= windowEnd ? window.slice(from - windowStart, to - from) : null;
    }

    /** Moves the window to these bytes; false if the file or the segment ends before them. */
    private boolean load(int position, int count) {
        return load(position, count, 0);
    }

    /** @param wanted how much will be needed from the position on */
    private boolean load(int position, int count, int wanted) {
        if (position >= windowStart && position <= windowEnd - count) {
            return true;
        }
        if (position > extent.sizeBytes() - count) {
            return false;
        }
        window.clear().limit(Math.min(Math.clamp(wanted, readBytes, window.capacity()), extent.sizeBytes() - position));
        windowStart = position;
        windowEnd = position + reader.read(window, position);
        window.clear();
        return position <= windowEnd - count;
    }
}
