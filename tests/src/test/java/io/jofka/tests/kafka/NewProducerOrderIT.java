package io.jofka.tests.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A producer continues on a topic that was created again with another leader, and its batches keep their order. */
class NewProducerOrderIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.embedded("new-producer-order");

    private final TestCluster cluster = SHARED.get();

    private String topic = "created-again";

    @Test
    void aBatchDoesNotOvertakeOneThatWasSentToTheFormerLeader() {
        cluster.createTopic(topic, 1, 3, Map.of());
        cluster.awaitInSync(topic, 3);
        int leader = cluster.leader(1, topic, 0);
        try (RawConnection former =
                        new RawConnection(cluster.node(leader % 3 + 1).kafka());
                RawConnection current = new RawConnection(cluster.node(leader).kafka())) {
            RawConnection.Sent earlier = send(former, 5);
            assertThat(error(send(current, 6)), is(Errors.NOT_LEADER_OR_FOLLOWER));
            assertThat(error(earlier), is(Errors.NOT_LEADER_OR_FOLLOWER));
            assertThat(
                    "the leader sees it for the first time",
                    error(send(current, 5)),
                    is(Errors.NOT_LEADER_OR_FOLLOWER));
            assertThat(error(send(current, 5)), is(Errors.NONE));
            assertThat(error(send(current, 6)), is(Errors.NONE));
        }
    }

    /** After a deletion, the partition cannot tell a new producer from one that it has forgotten. */
    @Test
    void aForwardedBatchDoesNotOvertakeTheFirstOneAfterRecordsWereDeleted() {
        topic = "trimmed";
        cluster.createTopic(topic, 1, 3, Map.of());
        cluster.awaitInSync(topic, 3);
        int leader = cluster.leader(1, topic, 0);
        try (RawConnection former =
                new RawConnection(cluster.node(leader % 3 + 1).kafka())) {
            assertThat(error(send(former, -1, -1)), is(Errors.NONE));
            var deleted = former.call(ApiKeys.DELETE_RECORDS, """
                {timeoutMs: 30000, topics: [{name: "%s", partitions: [{partitionIndex: 0, offset: 1}]}]}
                """.formatted(topic));
            assertThat(deleted.requiredAt("/topics/0/partitions/0/lowWatermark").asLong(), is(1L));
            assertThat(error(send(former, 1)), is(Errors.NOT_LEADER_OR_FOLLOWER));
            assertThat(error(send(former, 0)), is(Errors.NONE));
            assertThat(error(send(former, 1)), is(Errors.NONE));
        }
    }

    /** After OUT_OF_ORDER_SEQUENCE_NUMBER, the Java client may store its unacknowledged batches again under a new epoch. */
    @Test
    void batchesThatAreEarlyOrLateGetNoSequenceError() {
        topic = "overtaken";
        cluster.createTopic(topic, 1, 3, Map.of());
        cluster.awaitInSync(topic, 3);
        int leader = cluster.leader(1, topic, 0);
        try (RawConnection former =
                        new RawConnection(cluster.node(leader % 3 + 1).kafka());
                RawConnection current = new RawConnection(cluster.node(leader).kafka())) {
            String large = "{\"records\":[{\"value\":\"" + "x".repeat(1_000_000) + "\"}]}";
            for (int i = 0; i < 70; i++) {
                cluster.node(leader)
                        .api()
                        .post("/topics/overtaken/records", large)
                        .orFail();
            }
            assertThat(error(send(former, 0)), is(Errors.NONE));
            assertThat("early", error(send(current, 2)), is(Errors.NOT_LEADER_OR_FOLLOWER));
            for (int sequence = 1; sequence < 120; sequence++) {
                assertThat(error(send(current, sequence)), is(Errors.NONE));
            }
            for (int late = 0; late < 120; late += 7) {
                assertThat(
                        send(late % 2 == 0 ? former : current, late)
                                .answer()
                                .requiredAt("/responses/0/partitionResponses/0/baseOffset")
                                .asInt(),
                        is(70 + late));
            }
            assertThat(error(send(current, 121)), is(Errors.NOT_LEADER_OR_FOLLOWER));
            assertThat("a real gap", error(send(current, 121)), is(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER));
        }
    }

    private RawConnection.Sent send(RawConnection connection, int sequence) {
        return send(connection, 4_000_000, sequence);
    }

    private RawConnection.Sent send(RawConnection connection, long producerId, int sequence) {
        return connection.send(ApiKeys.PRODUCE, 9, Json.read("""
            {acks: -1, timeoutMs: 30000, topicData: [{name: "%s", partitionData: [{index: 0,
                records: [{values: ["v"], producerId: %d, baseSequence: %d}]}]}]}
            """.formatted(topic, producerId, sequence)));
    }

    private static Errors error(RawConnection.Sent request) {
        return Errors.forCode(request.answer()
                .requiredAt("/responses/0/partitionResponses/0/errorCode")
                .shortValue());
    }
}
