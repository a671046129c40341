package io.jofka.node.storage.log;

import java.util.Arrays;

/**
 * The sparse index of one segment, for lookups by offset, position and timestamp. Each entry describes a batch: its
 * offset relative to the segment's base offset, its position, and the largest timestamp of all batches before it. None
 * of the three ever decreases, so each lookup is a binary search. The start of the segment is an implicit entry.
 *
 * <p>One writer; readers need no locks: they read {@code count} first, and entries below it do not change. A truncation
 * creates a new index.
 */
final class SparseIndex {
    static final int ENTRY_BYTES = 16;
    private static final int[] NO_INTS = {};
    private static final long[] NO_LONGS = {};

    private int[] offsets = NO_INTS;
    private int[] positions = NO_INTS;
    private long[] timestamps = NO_LONGS;
    private volatile int count;

    private final OffsetChecksums checksums;

    SparseIndex() {
        this(new OffsetChecksums());
    }

    private SparseIndex(OffsetChecksums checksums) {
        this.checksums = checksums;
    }

    OffsetChecksums checksums() {
        return checksums;
    }

    int count() {
        return count;
    }

    int memoryBytes() {
        return 112 + offsets.length * ENTRY_BYTES + checksums.sizeBytes();
    }

    /** Notes the next batch of the segment; it gets an entry if the last one is at least the interval before it. */
    void addBatch(
            long relativeOffset, long offsets, int position, int sizeBytes, long maxTimestampBefore, int interval) {
        if (position - lastPosition() >= interval) {
            add((int) relativeOffset, position, maxTimestampBefore);
        }
        checksums.add(relativeOffset, relativeOffset + offsets, position, sizeBytes);
    }

    void add(int relativeOffset, int position, long maxTimestampBefore) {
        int at = count;
        if (at == offsets.length) {
            grow(Math.max(8, at + (at >> 1)));
        }
        offsets[at] = relativeOffset;
        positions[at] = position;
        timestamps[at] = maxTimestampBefore;
        count = at + 1;
    }

    void reserve(int entries) {
        if (entries > offsets.length) {
            grow(entries);
        }
    }

    private void grow(int capacity) {
        offsets = Arrays.copyOf(offsets, capacity);
        positions = Arrays.copyOf(positions, capacity);
        timestamps = Arrays.copyOf(timestamps, capacity);
    }

    int relativeOffset(int entry) {
        return offsets[entry];
    }

    int position(int entry) {
        return positions[entry];
    }

    long maxTimestampBefore(int entry) {
        return timestamps[entry];
    }

    /** Position of the last indexed batch, 0 if there is none. */
    private int lastPosition() {
        int entries = count;
        return entries == 0 ? 0 : positions[entries - 1];
    }

    /** The last entry at or below the offset, or -1 for the start of the segment. */
    int floorOffset(long relativeOffset) {
        return floor(count, offsets, relativeOffset);
    }

    /** The last entry at or below the position, or -1 for the start of the segment. */
    int floorPosition(long position) {
        return floor(count, positions, position);
    }

    /** @param entries must be read before {@code sorted}, so that the array has that many */
    private static int floor(int entries, int[] sorted, long value) {
        int low = 0;
        int high = entries - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] <= value) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** The last entry with only timestamps below {@code timestampMs} before it, or -1 for the start of the segment. */
    int floorTimestamp(long timestampMs) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (timestamps[middle] < timestampMs) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** The index that remains when the reader's segment is truncated to the extent. */
    SparseIndex truncatedTo(SegmentExtent extent, SegmentReader reader) {
        int kept = floorPosition(extent.sizeBytes() - 1L) + 1;
        SparseIndex copy = new SparseIndex(checksums.truncatedTo(extent, reader));
        copy.offsets = Arrays.copyOf(offsets, kept);
        copy.positions = Arrays.copyOf(positions, kept);
        copy.timestamps = Arrays.copyOf(timestamps, kept);
        copy.count = kept;
        return copy;
    }
}
