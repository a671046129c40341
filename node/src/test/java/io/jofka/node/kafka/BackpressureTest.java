package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.records.kafka.PlainData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Producers that are faster than a partition are slowed down and never refused. */
final class BackpressureTest {
    private WholeKafkaNode node;

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode();
        node.cluster.add("orders", 2, Map.of());
        node.log.room = new CompletableFuture<>();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private byte[] produce(int id, int acks, int timeoutMs, String value) {
        return Wire.frame(
                ApiKeys.PRODUCE,
                9,
                id,
                PlainData.produce(node.cluster, "orders", 1, acks, PlainData.records(value))
                        .setTimeoutMs(timeoutMs));
    }

    private static List<Long> response(Wire wire, int id) throws IOException {
        var partition = wire.receive(ProduceResponseData.class, ApiKeys.PRODUCE, 9, id)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .getFirst();
        return List.of((long) partition.errorCode(), partition.baseOffset());
    }

    @Test
    void whileTheQueueIsFullTheConnectionWaitsAndKeepsTheOrder() throws IOException {
        try (Wire wire = node.connect()) {
            for (int id = 0; id < 7; id++) {
                wire.send(produce(id, id % 2 == 0 ? 1 : -1, 60_000, "v" + id));
            }
            assertThat(wire.closedWithin(100), is(false));
            node.log.room.complete(true);
            List<List<Long>> responses = new ArrayList<>();
            for (int id = 0; id < 7; id++) {
                responses.add(response(wire, id));
            }
            assertThat(
                    responses,
                    contains(
                            List.of(0L, 0L),
                            List.of(0L, 1L),
                            List.of(0L, 2L),
                            List.of(0L, 3L),
                            List.of(0L, 4L),
                            List.of(0L, 5L),
                            List.of(0L, 6L)));
        }
    }

    @Test
    void aProducerWithoutAcknowledgementsKeepsItsConnection() throws IOException {
        try (Wire wire = node.connect()) {
            wire.send(produce(31, 0, 60_000, "unheard"));
            assertThat(wire.closedWithin(100), is(false));
            node.log.room.complete(true);
            assertThat(response(wire.send(produce(32, 1, 60_000, "heard")), 32), is(List.of(0L, 1L)));
        }
    }

    @Test
    void whereNoRoomComesTheAnswerComesInTimeAndIsOneToRepeat() throws IOException {
        try (Wire wire = node.connect()) {
            wire.send(produce(5, -1, 300, "late"));
            assertThat(response(wire, 5), is(List.of((long) Errors.REQUEST_TIMED_OUT.code(), -1L)));
        }
    }
}
