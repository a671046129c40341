package io.jofka.node.partition;

/**
 * The topic's configuration as the leader needs it.
 *
 * @param forced whether a record counts on a replica once it is flushed to disk there, or once it is in the page cache
 * @param minInsyncReplicas in-sync replicas that {@code acks=all} requires; never more than the partition has
 * @param logAppendTime whether the leader writes its own time into every batch ({@code
 *     message.timestamp.type=LogAppendTime})
 * @param forcedMarkers whether transaction markers count only once they are flushed, even if other records need not be.
 *     A coordinator that flushes its own records would not write them again after a power failure
 */
public record LeaderRules(boolean forced, int minInsyncReplicas, boolean logAppendTime, boolean forcedMarkers) {
    public LeaderRules(boolean forced, int minInsyncReplicas, boolean logAppendTime) {
        this(forced, minInsyncReplicas, logAppendTime, false);
    }

    /** Whether a replica must flush before its whole log counts. */
    public boolean needFlush(long flushedOffset, long logEnd, EndingTransactions ending) {
        return forced ? flushedOffset < logEnd : forcedMarkers && flushedOffset < ending.markersEnd();
    }
}
