package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;

/**
 * The records that a leader has acknowledged before they were committed ({@code acks=1}), and whether it may do so.
 * Only the owner of the partition records them; any thread may read.
 */
final class EarlyAcks {
    private volatile long end;
    private volatile long unflushedEnd;
    private volatile long allowedAbove = -1;

    /** The end of the last append that was acknowledged before it was committed. */
    long end() {
        return end;
    }

    /** The end of the records that the leader, as the only in-sync replica, acknowledged before it flushed them. */
    long unflushedEnd() {
        return unflushedEnd;
    }

    void record(long endOffset, boolean isSoleInSyncReplica) {
        end = Math.max(end, endOffset);
        if (isSoleInSyncReplica) {
            unflushedEnd = Math.max(unflushedEnd, endOffset);
        }
    }

    /**
     * For a leader whose log may lack its end. Until it has committed a record of its own, it resigns to a replica with a
     * longer log and then truncates what it has appended, so it must not have acknowledged any of that.
     */
    void forbidUntilCommittedBeyond(long inheritedEnd) {
        allowedAbove = inheritedEnd;
    }

    boolean areAllowed(long highWatermark) {
        return highWatermark > allowedAbove;
    }

    /** Tells a producer with {@code acks=1} why its append needed other replicas. */
    static ProduceOutcome explain(ProduceOutcome outcome) {
        return outcome instanceof ProduceOutcome.Rejected rejected && rejected.fault() == Fault.NOT_ENOUGH_REPLICAS
                ? new ProduceOutcome.Rejected(
                        rejected.fault(),
                        rejected.detail() + " Its leader has restarted, so the first write needs them with acks=1 too.",
                        rejected.recordErrors(),
                        rejected.logStartOffset())
                : outcome;
    }
}
