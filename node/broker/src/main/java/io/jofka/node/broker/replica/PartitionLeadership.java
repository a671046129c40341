package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * One leadership of a partition, from its start until this node no longer leads. For callers that derive state from the
 * partition's records: no other writer appends during a leadership, and after its end it rejects every append, even if
 * this node leads the partition again. Thread-safe.
 */
public final class PartitionLeadership {
    private final LeaderReplica leader;
    private final LocalProduceService produce;

    PartitionLeadership(LeaderReplica leader, LocalProduceService produce) {
        this.leader = leader;
        this.produce = produce;
    }

    public boolean isOver() {
        return leader.offline() != null;
    }

    public PartitionOffsets offsets() {
        return leader.offsets();
    }

    /**
     * Waits until everything acknowledged before this leadership is committed, the leadership is over, or the thread is
     * interrupted. A new leader learns the high watermark from its followers shortly after its election.
     */
    public void awaitKnownHighWatermark() {
        // the latest deadline that nanosecond arithmetic can express
        leader.awaitKnownHighWatermark(leader.startNanos() + Long.MAX_VALUE);
    }

    /** Like {@code ProduceService.produce}, for batches that this node built; acknowledged by all in-sync replicas. */
    public CompletableFuture<ProduceOutcome> append(ByteBuffer batches, int timeoutMs) {
        return produce.produce(leader, batches, new ProduceOptions(Acks.ALL, timeoutMs, true));
    }
}
