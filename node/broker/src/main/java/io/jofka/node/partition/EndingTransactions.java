package io.jofka.node.partition;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Ended transactions whose marker is not below the high watermark yet: until then, their records are not stable. */
public final class EndingTransactions {
    private @Nullable TreeMap<Long, EndedTransaction> byMarker;
    private long markersEnd;

    /** The offset after the newest marker that was added. */
    long markersEnd() {
        return markersEnd;
    }

    public void add(EndedTransaction ended) {
        markersEnd = Math.max(markersEnd, ended.lastOffset() + 1);
        TreeMap<Long, EndedTransaction> all = byMarker == null ? new TreeMap<>() : byMarker;
        byMarker = all;
        all.put(ended.lastOffset(), ended);
    }

    /** Drops the transactions whose markers are below the high watermark, and returns the others. */
    public List<EndedTransaction> above(long highWatermark) {
        TreeMap<Long, EndedTransaction> all = byMarker;
        if (all == null) {
            return List.of();
        }
        all.headMap(highWatermark).clear();
        return List.copyOf(all.values());
    }

    /** Forgets the markers that are truncated from the log. */
    public void truncate(long end) {
        markersEnd = Math.min(markersEnd, end);
        if (byMarker != null) {
            byMarker.tailMap(end).clear();
        }
    }

    /** The smallest first offset; {@link Long#MAX_VALUE} if there is none. */
    long firstOffset(long highWatermark) {
        TreeMap<Long, EndedTransaction> all = byMarker;
        if (all == null) {
            return Long.MAX_VALUE;
        }
        all.headMap(highWatermark).clear();
        long first = Long.MAX_VALUE;
        for (EndedTransaction one : all.values()) {
            first = Math.min(first, one.firstOffset());
        }
        return first;
    }
}
