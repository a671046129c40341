package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.MemoryLog;
import io.jofka.node.groups.coordinator.MovingLead;
import io.jofka.node.groups.rest.member.MemoryGroups;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.UnreadableData;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionAction.Cause;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class MarkerWriterTest {
    /** Otherwise readers of committed records would wait until the transaction gets another coordinator. */
    @Test
    void aMarkerIsWrittenAgainAfterAnAnswerThatCannotBeRead() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(1);
        MovingLead images = new MovingLead(1);
        Executor threads = Thread::startVirtualThread;
        try (MemoryGroups groups = new MemoryGroups(images)) {
            MarkerWriter writer = new MarkerWriter(
                    (_, _, _, _) -> attempts.incrementAndGet() == 1
                            ? CompletableFuture.failedFuture(new UnreadableData("of a newer version"))
                            : CompletableFuture.completedFuture(new ProduceOutcome.Appended(5, 5, -1, 0, false)),
                    groups,
                    images,
                    new TransactionMetrics(new SimpleMeterRegistry(), new SystemClock()),
                    MarkerWriter.DelayedRunner.on(threads));
            WriteMarkers order = new WriteMarkers(
                    "billing",
                    1,
                    new ProducerEpoch(7, (short) 0),
                    true,
                    PartitionSet.of(new TopicPartition(MovingLead.ORDERS, 3)),
                    Set.of(),
                    Cause.PRODUCER);

            writer.write(order, new MemoryLog(), done::countDown);

            assertThat("the transaction ends", done.await(20, TimeUnit.SECONDS), is(true));
        }
        assertThat(attempts.get(), is(2));
    }
}
