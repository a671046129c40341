package io.jofka.node.partition;

/**
 * The topic's configuration as the leader needs it.
 *
 * @param forced whether a record counts on a replica once it is flushed to disk there, or once it is in the page cache
 * @param minInsyncReplicas in-sync replicas that {@code acks=all} requires; never more than the partition has
 * @param stampTime whether the leader writes its own time into every batch ({@code
 *     message.timestamp.type=LogAppendTime})
 * @param forcedMarkers whether transaction markers count only once they are flushed, even if other records need not be.
 *     A coordinator that flushes its own records would not write them again after a power failure
 */
public record LeaderRules(boolean forced, int minInsyncReplicas, boolean stampTime, boolean forcedMarkers) {
    public LeaderRules(boolean forced, int minInsyncReplicas, boolean stampTime) {
        this(forced, minInsyncReplicas, stampTime, false);
    }

    /** Whether a replica must flush before its whole log counts. */
    public boolean needFlush(long forcedOffset, long logEnd, EndingTransactions ending) {
        return forced ? forcedOffset < logEnd : forcedMarkers && forcedOffset < ending.markersEnd();
    }
}
