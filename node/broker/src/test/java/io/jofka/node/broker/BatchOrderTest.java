package io.jofka.node.broker;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.BatchOrder.Arrival;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.broker.replica.Batches;
import io.jofka.node.broker.replica.BrokerKit;
import io.jofka.node.broker.replica.TestImages;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A producer that the partition does not know continues with its next sequence, but never overtakes a batch. */
final class BatchOrderTest {
    private static final String STORED = "stored";
    private static final String HELD_BACK = Fault.UNKNOWN_PRODUCER_ID.name();

    private final TestImages images = new TestImages();
    private final TopicPartition created = topic("created");
    private final TopicPartition other = topic("other");
    private final BrokerKit kit = new BrokerKit(new SimulatedDisk(), images);
    private BatchOrder order = new BatchOrder(() -> false);

    private long connection = 1;

    private TopicPartition topic(String name) {
        List<Integer> replicas = List.of(BrokerKit.NODE);
        PartitionImage partition = new PartitionImage(0, replicas, replicas, List.of(), BrokerKit.NODE, 0, 1);
        Map<String, String> configs = Map.of("max.message.bytes", "200");
        return new TopicPartition(images.put(name, new UUID(name.hashCode(), 1), partition, configs), 0);
    }

    @AfterEach
    void close() {
        kit.close();
    }

    private ByteBuffer batch(int sequence) {
        return Batches.producer(7, 0, sequence, kit.now(), "v" + sequence);
    }

    private String send(TopicPartition partition, ByteBuffer batch) {
        return send(partition, batch, checked(Arrival.ALONE));
    }

    private Optional<BatchOrder.Check> checked(Arrival arrival) {
        return Optional.of(new BatchOrder.Check(order, connection, arrival));
    }

    private String send(TopicPartition partition, ByteBuffer batch, Optional<BatchOrder.Check> checked) {
        ProduceOptions options = ProduceOptions.pipelined(Acks.ALL, 10_000, Optional.empty(), checked);
        return name(kit.broker
                .produce()
                .produce(partition, batch, options)
                .orTimeout(20, TimeUnit.SECONDS)
                .join());
    }

    private static String name(ProduceOutcome outcome) {
        return outcome instanceof ProduceOutcome.Rejected rejected
                ? rejected.fault().name()
                : STORED;
    }

    @Test
    void producerContinuesOnATopicThatWasCreatedAgain() {
        assertThat(send(created, batch(5)), is(STORED));
        assertThat(send(created, batch(6)), is(STORED));
        assertThat(send(created, batch(8)), is(Fault.SEQUENCE_GAP.name()));
        assertThat(kit.values(created, 0), contains("v5", "v6"));
    }

    @Test
    void producerWhoseRequestsHaveNoOrderStartsAtZero() {
        assertThat(name(kit.produce(created, batch(5))), is(Fault.SEQUENCE_GAP.name()));
    }

    @Test
    void batchesWaitForAnEarlierOneThatWasRejected() {
        TopicPartition unknown = new TopicPartition(new UUID(9, 9), 0);
        assertThat(send(unknown, batch(5)), is(Fault.UNKNOWN_TOPIC_OR_PARTITION.name()));
        assertThat(send(created, batch(6)), is(HELD_BACK));
        assertThat(send(created, batch(7)), is(HELD_BACK));
        for (int sequence = 5; sequence <= 7; sequence++) {
            assertThat(send(created, batch(sequence)), is(STORED));
        }
        assertThat(kit.values(created, 0), contains("v5", "v6", "v7"));
    }

    @Test
    void aNewBatchDoesNotOvertakeThoseThatANewEpochNumbersAgain() {
        assertThat(
                send(created, Batches.producer(7, 0, 0, kit.now(), "x".repeat(200))),
                is(Fault.RECORD_TOO_LARGE.name()));
        assertThat(send(created, batch(1)), is(HELD_BACK));
        assertThat(send(created, Batches.producer(7, 1, 1, kit.now(), "v2")), is(HELD_BACK));
        assertThat(send(created, Batches.producer(7, 1, 0, kit.now(), "v1")), is(STORED));
        assertThat(send(created, Batches.producer(7, 1, 1, kit.now(), "v2")), is(STORED));
        assertThat(kit.values(created, 0), contains("v1", "v2"));
    }

    @Test
    void batchWaitsForTheHalvesOfOneThatWasTooLarge() {
        String large = "x".repeat(100);
        assertThat(
                send(created, Batches.producer(7, 0, 0, kit.now(), large, large)), is(Fault.RECORD_TOO_LARGE.name()));
        assertThat(send(created, batch(2)), is(HELD_BACK));
    }

    @Test
    void batchThatTheProducerGaveUpCostsTheNextOneARetry() {
        checked(Arrival.ALONE).orElseThrow().notStored(created, batch(5));
        assertThat(send(created, batch(6)), is(HELD_BACK));
        assertThat(send(created, batch(6)), is(STORED));
    }

    @Test
    void aRetryWaitsForAnEarlierBatchThatFailedAgain() {
        assertThat(send(created, batch(6), checked(Arrival.PIPELINED)), is(HELD_BACK));
        checked(Arrival.ALONE).orElseThrow().notStored(created, batch(5));
        assertThat(send(created, batch(6)), is(HELD_BACK));
    }

    @Test
    void aBatchWhoseOrderNobodyChecksStartsAtZeroEvenIfProducersMayBeForgotten() {
        kit.produce(created, Batches.of(kit.now(), "old"));
        kit.broker.offsets().deleteRecords(created, 1).join();
        assertThat(send(created, batch(1), Optional.empty()), is(Fault.SEQUENCE_GAP.name()));
        assertThat(send(created, batch(0), Optional.empty()), is(STORED));
        assertThat(send(created, batch(1), Optional.empty()), is(STORED));
    }

    @Test
    void batchDoesNotOvertakeOneThatTimedOutWhileBothWaitedForTheCoordinator() {
        CompletableFuture<TransactionAdmission.Response> admission = new CompletableFuture<>();
        kit.broker.setTransactionAdmission((_, _) -> admission);
        CompletableFuture<ProduceOutcome> first = sendInTransaction(0, 300);
        CompletableFuture<ProduceOutcome> second = sendInTransaction(1, 20_000);
        assertThat(name(first.join()), is(Fault.COORDINATOR_NOT_AVAILABLE.name()));
        admission.complete(new TransactionAdmission.Response.Admitted(1));
        // held back if it arrived after the timeout
        assertThat(name(second.join()), oneOf(Fault.SEQUENCE_GAP.name(), HELD_BACK));
        assertThat(name(sendInTransaction(0, 20_000).join()), is(STORED));
        assertThat(name(sendInTransaction(1, 20_000).join()), is(STORED));
    }

    private CompletableFuture<ProduceOutcome> sendInTransaction(int sequence, int timeoutMs) {
        return kit.broker
                .produce()
                .produce(
                        created,
                        Batches.transactional(7, (short) 0, sequence, kit.now(), List.of("v")),
                        ProduceOptions.pipelined(
                                Acks.ALL,
                                timeoutMs,
                                Optional.of(new Transaction("t", false)),
                                checked(Arrival.PIPELINED)));
    }

    @Test
    void batchBehindAnUnansweredRequestCostsARetry() {
        assertThat(send(created, batch(6), checked(Arrival.PIPELINED)), is(HELD_BACK));
        assertThat(send(created, batch(6), checked(Arrival.PIPELINED)), is(STORED));
    }

    @Test
    void attemptsOfTheNodeItselfAreNeitherStoredNorCounted() {
        assertThat(send(created, batch(6), checked(Arrival.DELAYED)), is(HELD_BACK));
        assertThat(send(created, batch(6), checked(Arrival.PIPELINED)), is(HELD_BACK));
        assertThat(send(created, batch(6), checked(Arrival.DELAYED)), is(HELD_BACK));
        assertThat(send(created, batch(6), checked(Arrival.PIPELINED)), is(STORED));
    }

    @Test
    void aLateCopyOnAClosedConnectionDoesNotMakeABatchARetry() {
        order = new BatchOrder(() -> true);
        connection = 2;
        assertThat(send(created, batch(5)), is(HELD_BACK));
        connection = 1;
        assertThat(send(created, batch(6)), is(HELD_BACK));
        connection = 2;
        assertThat(send(created, batch(6)), is(HELD_BACK));
    }

    @Test
    void producerThatReconnectsForEachAttemptContinues() {
        order = new BatchOrder(() -> true);
        assertThat(send(created, batch(5)), is(HELD_BACK));
        connection++;
        assertThat(send(created, batch(5)), is(STORED));
    }

    @Test
    void batchForAnotherTopicDoesNotStandInForTheMissingOne() {
        assertThat(send(new TopicPartition(new UUID(9, 9), 0), batch(5)), is(Fault.UNKNOWN_TOPIC_OR_PARTITION.name()));
        assertThat(send(other, batch(5)), is(STORED));
        assertThat(send(created, batch(6)), is(HELD_BACK));
    }

    @Test
    void failureInAnotherTopicCostsOnlyOneRetry() {
        checked(Arrival.ALONE).orElseThrow().notStored(other, batch(5));
        assertThat(send(created, batch(6)), is(HELD_BACK));
        assertThat(send(created, batch(6)), is(STORED));
    }

    @Test
    void onlyARetryIsStoredWhereAnotherBrokerMayHaveAnEarlierBatch() {
        order = new BatchOrder(() -> true);
        assertThat(send(created, batch(6)), is(HELD_BACK));
        assertThat("an attempt in another topic proves nothing", send(other, batch(6)), is(HELD_BACK));
        assertThat(send(created, batch(6)), is(STORED));
    }
}
