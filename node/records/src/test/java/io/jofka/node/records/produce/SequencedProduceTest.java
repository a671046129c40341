package io.jofka.node.records.produce;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The producers of batches, written as ID/EPOCH/SEQUENCE. */
final class SequencedProduceTest {
    private static final ProduceOutcome STORED = new ProduceOutcome.Appended(0, 1, -1, 0, false);

    private final List<String> sent = new ArrayList<>();
    private final List<CompletableFuture<ProduceOutcome>> pending = new ArrayList<>();
    private long nextId;
    private boolean hasController = true;
    private final SequencedProduce produce = new SequencedProduce(
            (_, batch, _) -> {
                BatchHeader header = BatchHeader.read(batch, 0);
                sent.add(header.producerId() + "/" + header.producerEpoch() + "/" + header.baseSequence());
                pending.add(new CompletableFuture<>());
                return pending.getLast();
            },
            () -> CompletableFuture.completedFuture(
                    hasController ? new Outcome.Ok<>(nextId++) : new Outcome.Rejected<>(Fault.NOT_CONTROLLER, "None.")),
            new SystemClock());

    private CompletableFuture<ProduceOutcome> send() {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        batch.append(0, null, ByteBuffer.allocate(1), List.of());
        batch.append(0, null, ByteBuffer.allocate(1), List.of());
        return produce.produce(
                new TopicPartition(new UUID(1, 1), 0), batch.build(0, -1), new ProduceOptions(Acks.ALL, 1_000, true));
    }

    private void sendWith(ProduceOutcome outcome) {
        var _ = send();
        pending.getLast().complete(outcome);
    }

    @Test
    void aProducerHasOneBatchInFlightAndIsUsedAgain() {
        var _ = send();
        sendWith(STORED);
        sendWith(STORED);
        assertThat(sent, contains("0/0/0", "1/0/0", "1/0/2"));
    }

    @Test
    void aBatchIsNeverTakenForTheRetryOfOneWithAnUnknownOutcome() {
        sendWith(new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "Silent."));
        sendWith(STORED);
        assertThat(sent, contains("0/0/0", "0/1/0"));
    }

    @Test
    void aPartitionThatHasForgottenTheProducerGetsTheBatchInANewEpoch() {
        sendWith(STORED);
        CompletableFuture<ProduceOutcome> second = send();
        pending.getLast().complete(new ProduceOutcome.Rejected(Fault.SEQUENCE_GAP, "Expected 0."));
        pending.getLast().complete(STORED);
        assertThat(second.resultNow(), is(STORED));
        assertThat(sent, contains("0/0/0", "0/0/2", "0/1/0"));
    }

    @Test
    void recordsAreStoredWithoutAProducerWhileNoControllerGivesOutIds() {
        hasController = false;
        sendWith(STORED);
        hasController = true;
        sendWith(STORED);
        assertThat(sent, contains("-1/-1/-1", "0/0/0"));
    }
}
