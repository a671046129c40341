package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchFields;
import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Reads a segment file batch by batch and checks every CRC, for recovery where it is unknown what reached the disk.
 * Stops at the first bytes that are not a valid batch. Not thread-safe; must be closed.
 */
final class TailScan implements AutoCloseable {
    /** The smallest unit that a disk writes. */
    private static final int SECTOR = 512;

    private static final int HEADER = BatchFields.HEADER_SIZE;

    private final DiskFile file;
    private final long baseOffset;
    private final int fileSize;
    private final long limit;
    private final BufferPool pool;
    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();
    private long windowStart;

    private int position;
    private int batchSize;
    private long nextOffset;
    private int epoch;

    /** Position of the last batch with missing offsets before it, and the offset expected there; -1 if none. */
    private int gapPosition = -1;

    private long gapOffset = -1;
    private boolean skippedDamage;

    /**
     * What a segment file may hold.
     *
     * @param sizeBytes bytes to read at most
     * @param limit base offset of the next segment; all offsets are below it
     */
    record Bounds(long baseOffset, int sizeBytes, long limit) {}

    /**
     * Where to start.
     *
     * @param position start of a batch
     * @param offset that batch's base offset
     * @param epoch the largest leader epoch before it, or -1
     */
    record Start(int position, long offset, int epoch) {}

    TailScan(LogContext context, DiskFile file, Bounds bounds, Start start) {
        this.file = file;
        this.baseOffset = bounds.baseOffset();
        this.fileSize = bounds.sizeBytes();
        this.limit = bounds.limit();
        this.pool = context.scanBuffers();
        this.buffer = pool.acquire();
        this.buffer.limit(0);
        this.position = start.position();
        this.nextOffset = start.offset();
        this.epoch = start.epoch();
    }

    /** The leader epoch of a segment's first batch; empty if that is not valid. */
    static OptionalInt firstEpoch(LogPaths paths, long base) throws IOException {
        try (DiskFile file = paths.context().disk().open(paths.log(base), false)) {
            int size = (int) Math.min(file.sizeBytes(), Integer.MAX_VALUE);
            try (TailScan scan = of(paths.context(), file, new Bounds(base, size, Long.MAX_VALUE))) {
                return scan.next() ? OptionalInt.of(scan.batchEpoch()) : OptionalInt.empty();
            }
        }
    }

    /** Reads the segment from its start. */
    static TailScan of(LogContext context, DiskFile file, Bounds bounds) {
        return new TailScan(context, file, bounds, new Start(0, bounds.baseOffset(), -1));
    }

    /**
     * Moves past one valid batch; returns false at the end of the file or before invalid bytes. Batches are stored
     * without gaps, so offsets missing between two of them were never written here: compaction removed them, in this
     * log or in the one it was copied from.
     */
    boolean next() throws IOException {
        int at = position + batchSize;
        if (!isValidBatchAt(at, nextOffset)) {
            position = at;
            batchSize = 0;
            return false;
        }
        int window = (int) (at - windowStart);
        if (buffer.getLong(window) > nextOffset) {
            gapPosition = at;
            gapOffset = nextOffset;
        }
        position = at;
        nextOffset = lastOffset(window) + 1;
        epoch = Math.max(epoch, buffer.getInt(window + BatchFields.LEADER_EPOCH));
        return true;
    }

    private boolean isValidBatchAt(int at, long expected) throws IOException {
        if (fileSize - at < HEADER || !load(at)) {
            return false;
        }
        int window = (int) (at - windowStart);
        int size = BatchFields.sizeAt(buffer, window);
        long base = buffer.getLong(window);
        if (size < 0
                || size > fileSize - at
                || buffer.get(window + BatchFields.MAGIC) != BatchFields.CURRENT_MAGIC
                || base < expected
                || lastOffset(window) < base
                || lastOffset(window) >= limit
                || lastOffset(window) - baseOffset > Integer.MAX_VALUE
                || buffer.getInt(window + BatchFields.LEADER_EPOCH) < epoch) {
            return false;
        }
        int stored = buffer.getInt(window + BatchFields.CRC);
        if (crcOf(at, size) != stored) {
            return false;
        }
        load(at);
        batchSize = size;
        return true;
    }

    /** Loads the header at the position into the buffer. */
    private boolean load(int at) throws IOException {
        if (at >= windowStart && at + HEADER <= windowStart + buffer.limit()) {
            return true;
        }
        buffer.clear().limit(Math.min(buffer.capacity(), fileSize - at));
        file.read(buffer, at);
        buffer.flip();
        windowStart = at;
        return buffer.limit() >= HEADER;
    }

    private int crcOf(int at, int size) throws IOException {
        crc.reset();
        int from = at + BatchFields.ATTRIBUTES;
        int end = at + size;
        while (from < end) {
            long inWindow = windowStart + buffer.limit();
            if (from >= inWindow) {
                buffer.clear().limit(Math.min(buffer.capacity(), fileSize - from));
                file.read(buffer, from);
                buffer.flip();
                windowStart = from;
                inWindow = windowStart + buffer.limit();
                if (buffer.limit() == 0) {
                    return 0;
                }
            }
            int count = (int) Math.min(end, inWindow) - from;
            crc.update(buffer.slice((int) (from - windowStart), count));
            from += count;
        }
        return (int) crc.getValue();
    }

    private long lastOffset(int window) {
        return buffer.getLong(window) + buffer.getInt(window + BatchFields.LAST_OFFSET_DELTA);
    }

    int position() {
        return position;
    }

    /** Adds the current batch to the index of the segment. */
    void addTo(SparseIndex index, long maxTimestampBefore, int intervalBytes) {
        long base = batchBaseOffset();
        index.addBatch(base - baseOffset, nextOffset - base, position, batchSize, maxTimestampBefore, intervalBytes);
    }

    long batchBaseOffset() {
        return buffer.getLong((int) (position - windowStart));
    }

    long batchMaxTimestampMs() {
        return buffer.getLong((int) (position - windowStart) + BatchFields.MAX_TIMESTAMP);
    }

    int batchEpoch() {
        return buffer.getInt((int) (position - windowStart) + BatchFields.LEADER_EPOCH);
    }

    /** Offset after the last valid batch. */
    long nextOffset() {
        return nextOffset;
    }

    /**
     * After {@link #next} returned false: the position of the next valid batch that could belong to this log, or -1.
     */
    int findNext() throws IOException {
        int bad = position;
        for (int at = bad + 1; at <= fileSize - HEADER; at++) {
            if (!load(at)) {
                return -1;
            }
            int window = (int) (at - windowStart);
            if (buffer.get(window + BatchFields.MAGIC) == BatchFields.CURRENT_MAGIC
                    && buffer.getLong(window) > nextOffset
                    && buffer.getLong(window) - nextOffset < Integer.MAX_VALUE
                    && isValidBatchAt(at, nextOffset)) {
                batchSize = 0;
                return at;
            }
        }
        return -1;
    }

    /**
     * After {@link #next} returned false: moves past the next valid batch if the bytes before it are damage that can be
     * repaired in place. That requires known leader epochs, and headers that lead from there to the end of the file, since
     * a record's value can contain a valid batch.
     *
     * @param flushedTo below this offset, invalid bytes are not a torn write
     * @param epochsTo below this offset, the leader epochs are known
     */
    boolean skipDamage(long flushedTo, long epochsTo) throws IOException {
        if (position == fileSize || findMisplacedBatch() >= 0) {
            return false;
        }
        int good = findNext();
        if (good < 0 && nextOffset < limit && limit <= epochsTo) {
            // the damage reaches the end of a closed segment
            skippedDamage = true;
            position = fileSize;
            nextOffset = limit;
        }
        if (good < 0
                || (nextOffset >= flushedTo && hasUnwrittenSector(good))
                || endOfHeaders(good) < 0
                || !load(good)) {
            return false;
        }
        int window = (int) (good - windowStart);
        long base = buffer.getLong(window);
        if (base > epochsTo && buffer.getInt(window + BatchFields.LEADER_EPOCH) != epoch) {
            return false;
        }
        skippedDamage = true;
        position = good;
        nextOffset = base;
        return next();
    }

    boolean hasSkippedDamage() {
        return skippedDamage;
    }

    /**
     * After {@link #next} returned false: the position of a batch whose offset must be wrong because valid batches with
     * lower offsets follow it, or -1. The CRC does not cover the offset.
     */
    int findMisplacedBatch() throws IOException {
        long next = nextOffset;
        boolean follows = gapPosition >= 0 && isValidBatchAt(position, gapOffset);
        batchSize = 0;
        return follows && load(position) && buffer.getLong((int) (position - windowStart)) < next ? gapPosition : -1;
    }

    /**
     * After {@link #next} returned false: whether the headers from here on lead exactly to the end of the file and to
     * the base offset of the next segment. In that case the end of the file was written completely; a torn one is
     * shorter or has other bytes.
     */
    boolean headersReach(long endOffset) throws IOException {
        return endOfHeaders(position) == endOffset;
    }

    /** The offset at the end of the file if the headers from the position on lead exactly there, or else -1. */
    private long endOfHeaders(int from) throws IOException {
        int at = from;
        long expected = nextOffset;
        while (fileSize - at >= HEADER && load(at)) {
            int window = (int) (at - windowStart);
            int size = BatchFields.sizeAt(buffer, window);
            long base = buffer.getLong(window);
            if (size < HEADER || size > fileSize - at || base < expected) {
                return -1;
            }
            expected = lastOffset(window) + 1;
            at += size;
        }
        return at == fileSize ? expected : -1;
    }

    /**
     * After {@link #next} returned false: whether some sector between the current position and {@code to}, where valid
     * bytes start or the file ends, is still as it was before the last writes. A log is append-only, so such a sector
     * contains the end of an earlier append and then only zeros. A power failure leaves such a hole when pages reach
     * the disk in a different order than they were written; damage to written data looks different. (The first bytes of
     * the valid batch may be in such a sector: they are zeros as well.)
     */
    boolean hasUnwrittenSector(int to) throws IOException {
        for (int start = position; start < to; start = (start / SECTOR + 1) * SECTOR) {
            int end = Math.min(fileSize, (start / SECTOR + 1) * SECTOR);
            if (isAllZeros(start, end) && (end - start >= BatchFields.LOG_OVERHEAD || headerIsTorn(start, end))) {
                return true;
            }
        }
        return false;
    }

    /**
     * A few zeros at the end of a sector are also how most batches start: they count only if they cannot be the
     * expected header.
     */
    private boolean headerIsTorn(int start, int end) throws IOException {
        if (start != position || fileSize - position < HEADER || !load(position)) {
            return true;
        }
        int window = (int) (position - windowStart);
        return end - start > 8 || buffer.getLong(window) < nextOffset;
    }

    private boolean isAllZeros(int from, int to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(to - from);
        file.read(bytes, from);
        for (int i = 0; i < bytes.position(); i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        pool.release(buffer);
    }
}
