package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.replica.SimPartition.Planted;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.sim.SimulatedDisk.Operation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaderReplicaTest {
    @Test
    void closesTheLogEvenIfTheAppendBeforeItFails() {
        SimPartition partition = new SimPartition(new SplittableRandom(1), true, Planted.NOTHING);
        partition.start();
        LeaderReplica leader = partition.leader();
        partition.disk.fail(Operation.WRITE, "");
        ByteBuffer batch = Batches.of(1, "a");
        // both are queued while the question is answered, and then executed together
        CompletableFuture<CompletableFuture<?>[]> queued = leader.query(owner -> new CompletableFuture<?>[] {
            leader.append(batch, List.of(BatchHeader.read(batch, 0)), LeaderEvent.Ack.ALL, Long.MAX_VALUE),
            leader.close(Fault.SHUTTING_DOWN, "The node stops.")
        });
        CompletableFuture<?>[] responses = queued.join();
        assertThat(responses[0].getNow(null), instanceOf(ProduceOutcome.Unknown.class));
        assertThat("closed", responses[1].isDone(), is(true));
    }
}
