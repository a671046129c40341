package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends transactions in the partitions that this node leads. */
record LocalTransactionMarkers(PartitionLookup partitions, Clock clock) implements TransactionMarkers {
    private static final long ANY = -1;

    @Override
    public CompletableFuture<ProduceOutcome> write(
            TopicPartition partition, int leaderEpoch, Marker marker, int timeoutMs) {
        if (!(partitions.find(partition) instanceof PartitionLookup.Found.Here here)
                || here.leader().offsets().leaderEpoch() != leaderEpoch) {
            return CompletableFuture.completedFuture(new ProduceOutcome.Rejected(
                    Fault.NOT_LEADER, "This node does not lead the partition in epoch " + leaderEpoch + "."));
        }
        return write(here.leader(), marker, ANY, timeoutMs, clock);
    }

    /** @param lastOffset see {@link LeaderCommand.Marker} */
    static CompletableFuture<ProduceOutcome> write(
            LeaderReplica leader, Marker marker, long lastOffset, int timeoutMs, Clock clock) {
        ControlRecord content = new ControlRecord(
                marker.commit() ? ControlRecord.Outcome.COMMIT : ControlRecord.Outcome.ABORT,
                marker.coordinatorEpoch());
        ByteBuffer batch = content.toBatch(0, -1, marker.producerId(), marker.producerEpoch(), clock.wallMs());
        return leader.appendMarker(
                batch,
                BatchHeader.read(batch, batch.position()),
                new LeaderCommand.Marker(content, marker.number(), lastOffset),
                clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }
}
