package io.jofka.node.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * When the first and the last batch of a segment were written, by the node's clock. Retention, rolling and compaction count from
 * these times, because producers choose the timestamps of records.
 *
 * <p>The checkpoint stores them. Modification times of files would not do: compaction and recovery rewrite files, a copy of the
 * directory has other times, and a file server has another clock. What the checkpoint does not cover counts as written when the log
 * is opened, which can only keep records longer.
 */
record WriteTimes(long firstMs, long lastMs) {
    static final int BYTES = 16;

    /** In a checkpoint of a release that did not store the times. */
    static final WriteTimes UNKNOWN = at(Long.MIN_VALUE);

    static WriteTimes at(long timeMs) {
        return new WriteTimes(timeMs, timeMs);
    }

    WriteTimes including(WriteTimes other) {
        return new WriteTimes(Math.min(firstMs, other.firstMs), Math.max(lastMs, other.lastMs));
    }

    /**
     * Gives the segments of a log that is being opened their times. They may have been compacted or extended since the checkpoint.
     *
     * @param trustedTo the offsets from here on may have been written again since the checkpoint
     */
    static void restore(Segment[] segments, LogState state, long trustedTo) {
        List<LogState.SegmentState> stored = state.segments();
        long knownTo = Math.min(trustedTo, state.endOffset());
        int at = 0;
        for (Segment segment : segments) {
            if (stored.isEmpty() || segment.baseOffset() >= knownTo) {
                return;
            }
            while (at + 1 < stored.size() && stored.get(at + 1).baseOffset() <= segment.baseOffset()) {
                at++;
            }
            WriteTimes times = of(stored.get(at), segment);
            while (at + 1 < stored.size() && stored.get(at + 1).baseOffset() < segment.endOffset()) {
                times = times.including(of(stored.get(++at), segment));
            }
            segment.written = segment.endOffset() <= knownTo ? times : times.including(segment.written);
        }
    }

    /** Unknown times are estimated once, by the later of the file's time and the largest timestamp. */
    private static WriteTimes of(LogState.SegmentState stored, Segment segment) {
        if (!stored.written().equals(UNKNOWN)) {
            return stored.written();
        }
        long openedMs = segment.written.lastMs();
        try {
            long modifiedMs = segment.paths().context().disk().modifiedMs(segment.path());
            return at(Math.min(openedMs, Math.max(modifiedMs, stored.maxTimestampMs())));
        } catch (IOException missing) {
            // reads and the scrubber report the file
            return at(openedMs);
        }
    }

    void write(ByteBuffer out) {
        out.putLong(firstMs).putLong(lastMs);
    }

    static WriteTimes read(ByteBuffer in) {
        return new WriteTimes(in.getLong(), in.getLong());
    }
}
