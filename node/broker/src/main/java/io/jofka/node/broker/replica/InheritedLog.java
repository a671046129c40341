package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.metadata.PartitionImage;
import java.util.function.Supplier;

/**
 * What a new leader does not know yet about the log that it has taken over: how much of it is committed, and whether a crash has
 * cost it records that another replica still has. Thread-safe.
 */
final class InheritedLog {
    private final Supplier<PartitionOffsets> offsets;
    private final FetchWaiters waiters;
    private final EarlyAcks earlyAcks;
    private final long end;

    /** See {@link #mayHaveLostTail}. */
    private volatile boolean endUncompared;

    private volatile boolean hasInSyncFollowers;

    InheritedLog(Supplier<PartitionOffsets> offsets, FetchWaiters waiters, EarlyAcks earlyAcks) {
        this.offsets = offsets;
        this.waiters = waiters;
        this.earlyAcks = earlyAcks;
        this.end = offsets.get().logEndOffset();
    }

    /** The log end offset when this node became leader. */
    long end() {
        return end;
    }

    /**
     * Whether the high watermark covers everything that the previous leader may have exposed. A new leader learns it
     * from its followers shortly after its election (KIP-207).
     */
    boolean knowsHighWatermark(PartitionOffsets at) {
        return at.highWatermark() >= end && !awaitsComparison();
    }

    /** Whether an in-sync follower is about to show whether this log {@linkplain #mayHaveLostTail lacks its end}. */
    boolean awaitsComparison() {
        return hasInSyncFollowers && mayHaveLostTail();
    }

    /**
     * Whether another electable replica may turn out to have records that this log has lost. Readers beyond the end are
     * then asked to retry.
     */
    boolean mayHaveLostTail() {
        return endUncompared && offsets.get().highWatermark() <= end;
    }

    /** Called before the first use, if the end of the log is unconfirmed. */
    void compareEndWith(PartitionImage image) {
        endUncompared = true;
        if (image.replicas().size() > 1) {
            earlyAcks.forbidUntilCommittedBeyond(end);
        }
        reviewElectable(image);
    }

    void reassigned(PartitionImage image) {
        if (endUncompared) {
            reviewElectable(image);
        }
    }

    private void reviewElectable(PartitionImage image) {
        hasInSyncFollowers = image.isr().size() > 1;
        if (!hasInSyncFollowers && image.eligible().isEmpty()) {
            endUncompared = false;
        }
        waiters.wakeAll();
    }

    /** Called when an electable follower has fetched, and has no further records. */
    void endCompared() {
        endUncompared = false;
        waiters.wakeAll();
    }
}
