package io.jofka.tests.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A producer continues on a topic that was created again with another leader, and its batches keep their order. */
@Tag("cluster")
class NewProducerOrderIT {
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private static final String TOPIC = "created-again";

    private final TestCluster cluster = SHARED.get();

    @Test
    void aBatchDoesNotOvertakeOneThatWasSentToTheFormerLeader() {
        cluster.createTopic(TOPIC, 1, 3, Map.of());
        cluster.awaitInSync(TOPIC, 3);
        int leader = cluster.leader(1, TOPIC, 0);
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

    private static RawConnection.Sent send(RawConnection connection, int sequence) {
        return connection.send(ApiKeys.PRODUCE, 9, Json.read("""
            {acks: -1, timeoutMs: 30000, topicData: [{name: "%s", partitionData: [{index: 0,
                records: [{values: ["v"], producerId: 4000000, baseSequence: %d}]}]}]}
            """.formatted(TOPIC, sequence)));
    }

    private static Errors error(RawConnection.Sent request) {
        return Errors.forCode(request.answer()
                .requiredAt("/responses/0/partitionResponses/0/errorCode")
                .shortValue());
    }
}
