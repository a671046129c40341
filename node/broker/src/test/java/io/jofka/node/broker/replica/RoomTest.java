package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.sameInstance;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.sim.SimulatedDisk;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A partition whose disk is slower than its producers. */
final class RoomTest {
    private static BrokerConfig oneWaits() {
        BrokerConfig d = BrokerConfig.defaults();
        return new BrokerConfig(
                1,
                d.queuedBytes(),
                d.drainBytes(),
                d.drainRounds(),
                d.maxInflatedBytes(),
                d.maxInflationRatio(),
                d.maxProducers(),
                d.producerExpiryMs(),
                d.maxFetchWaiters(),
                d.maxWaitMs(),
                d.highWatermarkWaitMs(),
                d.openers(),
                d.tickMs(),
                d.retentionMs(),
                d.compactionMs(),
                d.checkpointMs(),
                d.replicaLagMs(),
                2_000);
    }

    private static boolean isFull(CompletableFuture<ProduceOutcome> outcome) {
        return outcome.isDone()
                && outcome.resultNow() instanceof ProduceOutcome.Rejected rejected
                && rejected.fault() == Fault.OVERLOADED;
    }

    @Test
    void whoFindsTheQueueFullIsToldWhenThereIsRoom() throws Exception {
        TestImages images = new TestImages();
        TopicPartition partition = new TopicPartition(images.create("t", 1, Map.of()), 0);
        SimulatedDisk disk = new SimulatedDisk();
        try (BrokerKit kit = new BrokerKit(disk, images, oneWaits())) {
            CompletableFuture<?> room;
            // nobody else gets anything done on the disk meanwhile
            synchronized (disk) {
                long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
                while (!isFull(kit.send(partition, Batches.of(kit.now(), "one"), Acks.LEADER))) {
                    assertThat("in time", System.nanoTime() < deadline);
                    Thread.startVirtualThread(() -> {
                        var _ = kit.send(partition, Batches.of(kit.now(), "another"), Acks.LEADER);
                    });
                }
                room = kit.broker.produce().whenQueueDrained(partition);
                assertThat(room.isDone(), is(false));
                assertThat(kit.broker.produce().whenQueueDrained(partition), is(sameInstance(room)));
            }
            room.get(20, TimeUnit.SECONDS);
            CompletableFuture<ProduceOutcome> late = kit.send(partition, Batches.of(kit.now(), "late"), Acks.ALL);
            while (isFull(late)) {
                kit.broker.produce().whenQueueDrained(partition).get(20, TimeUnit.SECONDS);
                late = kit.send(partition, Batches.of(kit.now(), "late"), Acks.ALL);
            }
            assertThat(late.get(20, TimeUnit.SECONDS), is(instanceOf(ProduceOutcome.Appended.class)));
        }
    }
}
