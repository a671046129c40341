package io.jofka.node.storage.log;

import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One segment of a log: an append-only file and its index. The log's owner modifies it; readers use the volatile
 * fields. A segment that is deleted, truncated or replaced by compaction is retired, never reused; readers that find a
 * retired one get the log's list of segments again. The monitor guards opening the file and loading the index.
 */
final class Segment {
    private final LogPaths paths;
    private final long baseOffset;
    private volatile SegmentExtent extent;
    private volatile boolean retired;

    /** Bytes known to be durable; written by the flush thread under the log's force lock. */
    volatile int flushedBytes;

    /** Size of the segment when the last {@link EarlyFlush} was requested. Owner only. */
    int earlyFlushAt;

    /** Whether offsets are missing between this segment and the next one, and no durable seal records that yet. */
    volatile boolean endsWithGap;

    /** Replaced under the log's monitor, before the extent that it covers. */
    volatile WriteTimes written;

    /** Whether the file is known to exist; an empty segment may have none. Guarded by the log's monitor. */
    boolean exists;

    /** Whether the size of the file was compared with the extent. Owner only. */
    boolean sizeVerified;

    final SegmentDamage damage = new SegmentDamage();

    volatile @Nullable OpenFile openFile;
    private volatile @Nullable SparseIndex index;

    Segment(LogPaths paths, long baseOffset, SegmentExtent extent, WriteTimes written) {
        this.paths = paths;
        this.baseOffset = baseOffset;
        this.extent = extent;
        this.written = written;
        this.flushedBytes = extent.sizeBytes();
        // a segment emptied by compaction still covers offsets and has an empty file
        this.exists = extent.sizeBytes() > 0 || extent.endOffset() > baseOffset;
        this.index = extent.sizeBytes() == 0 ? new SparseIndex() : null;
    }

    /** Creates a segment without records. */
    static Segment empty(LogPaths paths, long baseOffset, long nowMs) {
        return new Segment(paths, baseOffset, new SegmentExtent(0, baseOffset, -1), WriteTimes.at(nowMs));
    }

    static long totalBytes(Segment[] all) {
        return Arrays.stream(all).mapToLong(Segment::sizeBytes).sum();
    }

    long baseOffset() {
        return baseOffset;
    }

    SegmentExtent extent() {
        return extent;
    }

    int sizeBytes() {
        return extent.sizeBytes();
    }

    long endOffset() {
        return extent.endOffset();
    }

    void extend(SegmentExtent larger) {
        extent = larger;
    }

    /** Ends the segment where the next one starts. */
    void endAt(long nextBaseOffset) {
        SegmentExtent last = extent;
        if (last.endOffset() != nextBaseOffset) {
            extent = new SegmentExtent(last.sizeBytes(), nextBaseOffset, last.maxTimestampMs());
            endsWithGap = true;
        }
    }

    Path path() {
        return paths.log(baseOffset);
    }

    LogPaths paths() {
        return paths;
    }

    void retire() {
        retired = true;
    }

    boolean isRetired() {
        return retired;
    }

    /**
     * Returns the exception for a failed read, which is harmless if the segment was truncated or replaced in the
     * meantime.
     */
    RuntimeException readFailure(StorageFailure failure) {
        return retired ? new RetiredSegment() : failure;
    }

    StorageFailure writeFailed(String action, IOException cause) {
        return paths.writeFailed(action, cause);
    }

    @Nullable
    SparseIndex loadedIndex() {
        return index;
    }

    void setIndex(SparseIndex loaded) {
        index = loaded;
    }

    void dropIndex(SparseIndex dropped) {
        if (index == dropped) {
            index = null;
        }
    }

    /**
     * Returns the index, loaded from its file or rebuilt; null if the segment was retired in the meantime.
     *
     * @param active whether this is the log's last segment, whose index stays in memory
     */
    @Nullable
    SparseIndex index(SegmentReader reader, boolean active) {
        SparseIndex loaded = index;
        if (loaded != null) {
            return loaded;
        }
        synchronized (this) {
            loaded = index;
            if (loaded != null) {
                return loaded;
            }
            loaded = IndexLoader.load(reader);
            if (retired) {
                return null;
            }
            index = loaded;
        }
        if (!active) {
            paths.context().indexes().admit(this, loaded);
        }
        return loaded;
    }

    @Override
    public String toString() {
        return "segment " + baseOffset + " of " + paths.partition();
    }
}
