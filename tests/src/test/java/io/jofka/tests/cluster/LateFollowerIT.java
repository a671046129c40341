package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A planned change of the leader waits, or is rejected, while it would lose a record with {@code acks=1}. */
class LateFollowerIT {
    @Test
    void aDrainFailsWhileAFollowerLacksAnAcknowledgedRecord() {
        try (TestCluster cluster = TestCluster.embeddedRelayed(
                "late-follower",
                3,
                options -> options.withLongSessions()
                        .withProperty("jofka.controller.session", "5m")
                        .withProperty("jofka.replica.lag-max", "5m"))) {
            Rest api = cluster.node(3).api();
            cluster.createTopicOn("orders", List.of(1, 2), Map.of());
            api.post("/topics/orders/records", "{\"records\":[{\"value\":\"first\"}]}")
                    .orFail();
            if (cluster.controller() != 3) {
                api.post("/raft/transfer-leadership", "{\"node\":3}").orFail();
            }
            cluster.links().cut(1, 2);
            api.post("/topics/orders/records?acks=1", "{\"records\":[{\"value\":\"early\"}]}")
                    .orFail();
            assertThat(api.post("/nodes/1/drain", "").text(), containsString("may lack records with acks=1"));
            assertThat(cluster.leader(3, "orders", 0), is(1));
            cluster.links().heal();
            Await.until(
                    Duration.ofMinutes(2),
                    "the drain succeeds",
                    () -> !api.post("/nodes/1/drain", "").unavailable());
            assertThat(cluster.leader(3, "orders", 0), is(2));
            Await.until(
                    Duration.ofMinutes(2),
                    "the new leader has the record",
                    () -> api.get("/topics/orders/records?from=earliest").text().contains("early"));
        }
    }

    /** The follower needs two round trips for both records, and the pause of the handover is shorter than one. */
    @Test
    void aStopWaitsForASlowFollower() {
        try (TestCluster cluster = TestCluster.embeddedRelayed(
                "slow-follower",
                3,
                options -> options.withLongSessions()
                        .withProperty("jofka.controller.session", "5m")
                        .withProperty("jofka.replica.lag-max", "5m")
                        .withProperty("jofka.replica.handover-timeout", "100ms"))) {
            Rest api = cluster.node(3).api();
            cluster.createTopicOn("orders", List.of(1, 2), Map.of());
            api.post("/topics/orders/records", "{\"records\":[{\"value\":\"first\"}]}")
                    .orFail();
            if (cluster.controller() != 3) {
                api.post("/raft/transfer-leadership", "{\"node\":3}").orFail();
            }
            cluster.links().delay(1, 2, Duration.ofMillis(700));
            for (String value : List.of("early", "last")) {
                api.post("/topics/orders/records?acks=1", "{\"records\":[{\"value\":\"" + value + "\"}]}")
                        .orFail();
            }
            cluster.node(1).stop();
            Await.until(
                    Duration.ofMinutes(2),
                    "the new leader has both records",
                    () -> api.get("/topics/orders/records?from=earliest").text().contains("last"));
            assertThat(cluster.leader(3, "orders", 0), is(2));
        }
    }

    @Test
    void theLastReplicaThatStopsWarnsOfRecordsThatOnlyItHas() {
        try (TestCluster cluster = TestCluster.embedded("last-replica", 3, NodeOptions::withLongSessions)) {
            cluster.createTopicOn("orders", List.of(1, 2), Map.of("min.insync.replicas", "2"));
            cluster.node(2).stop();
            cluster.node(1)
                    .api()
                    .post("/topics/orders/records?acks=1", "{\"records\":[{\"value\":\"early\"}]}")
                    .orFail();
            cluster.node(1).stop();
            assertThat(cluster.node(1).awaitLog("Only this node"), containsString("acks=1 of 1 partition"));
        }
    }
}
