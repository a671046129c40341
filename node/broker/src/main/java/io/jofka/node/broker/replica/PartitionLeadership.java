package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.common.Outcome;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /**
     * Appends batches of another cluster at their offsets, if the partition is a copy. Completes when the leader has written them.
     *
     * @param batches with valid CRCs; their leader epochs are overwritten
     * @throws io.jofka.api.batch.BadBatch if a marker is unreadable
     */
    public CompletableFuture<ProduceOutcome> copy(ByteBuffer batches, List<BatchHeader> headers) {
        Map<Long, ControlRecord> markers = new HashMap<>();
        int position = batches.position();
        for (BatchHeader header : headers) {
            if (header.isControl()) {
                ControlRecord.read(batches, position).ifPresent(marker -> markers.put(header.baseOffset(), marker));
            }
            position += header.sizeBytes();
        }
        return leader.submit(LeaderCommand.Append.copied(batches, headers, markers));
    }

    /** Deletes the records before an offset, whatever the topic's settings are. */
    public CompletableFuture<Outcome<Long>> deleteRecords(long beforeOffset) {
        return leader.deleteRecords(beforeOffset);
    }

    /** The producers whose transactions are open, even if all their records are deleted. */
    public CompletableFuture<List<Long>> openProducers() {
        return leader.query(owner -> owner.machine().producers().openProducers());
    }
}
