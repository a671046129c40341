package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What REST readers see while a new leader does not know the high watermark yet. */
class NewLeaderIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int PARTITIONS = 6;
    private static final int PAGES = 100;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.embedded("new-leader");

    private static Rest.Answer post(Rest rest, String topicAndQuery, int partition) {
        return rest.post("/topics/" + topicAndQuery, "{\"records\":[{\"partition\":" + partition + ",\"value\":1}]}");
    }

    @Test
    void aReadCoversEveryAcknowledgedRecordWhileOtherNodesRestart() {
        TestCluster cluster = SHARED.get();
        cluster.createTopic("t", PARTITIONS, 3, Map.of());
        cluster.awaitInSync("t", 3);
        Rest rest = cluster.node(1).api();
        try (Background clients = new Background()) {
            IntStream.range(0, PARTITIONS)
                    .forEach(partition ->
                            clients.start("client " + partition, () -> writeAndRead(rest, partition, clients)));
            for (int id : List.of(2, 3, 2, 3)) {
                cluster.node(id).stop();
                clients.slowWhile(() -> cluster.start(id));
                cluster.awaitInSync("t", 3);
            }
            clients.finish();
        }
    }

    /** Fails for a response that ends before a record that was acknowledged earlier. */
    private static void writeAndRead(Rest rest, int partition, Background clients) {
        long acknowledged = 0;
        int pages = 0;
        while (clients.running() || pages <= PAGES) {
            acknowledged += post(rest, "t/records", partition).served() ? 1 : 0;
            for (String offset : List.of("0&maxRecords=1", "latest", "-1")) {
                Rest.Answer answer = rest.get("/topics/t/partitions/" + partition + "/records?offset=" + offset);
                if (answer.served()) {
                    pages++;
                    assertThat(
                            answer.text(),
                            answer.json().get("highWatermark").asLong(),
                            greaterThanOrEqualTo(acknowledged));
                }
            }
        }
    }

    @Test
    void aLeaderWithoutEnoughReplicasServesOlderRecordsAndReportsNoEnd() {
        // leadership must not return to the preferred leader by itself
        try (TestCluster cluster = TestCluster.embedded(
                "new-leader", 3, options -> options.withProperty("jofka.controller.balance-interval", "1h"))) {
            int leader = 1;
            int next = 2;
            int missing = 3;
            cluster.createTopicOn("t", List.of(leader, next, missing), Map.of("min.insync.replicas", "3"));
            Rest rest = cluster.node(next).api();
            for (int i = 0; i < 5; i++) {
                post(rest, "t/records", 0).orFail();
            }
            cluster.node(missing).stop();
            post(rest, "t/records?acks=1", 0).orFail();
            Await.until(DEADLINE, "the follower has the last record", () -> endOffset(rest, next) == 6);
            cluster.node(leader).stop();
            cluster.start(leader);
            assertThat(cluster.leader(next, "t", 0), is(next));

            JsonNode page = rest.get("/topics/t/records?from=earliest").orFail().json();
            assertThat(page.get("records").size(), is(4));
            assertThat(page.get("atEnd").asBoolean(), is(false));
            String remainder = "/topics/t/records?cursor=" + page.get("cursor").asText();
            assertThat(rest.get(remainder).problem(), is("not-enough-replicas"));

            cluster.start(missing);
            cluster.awaitInSync("t", 3);
            Await.until(
                    DEADLINE,
                    "the partition can be read",
                    () -> rest.get(remainder).served());
            page = rest.get(remainder).json();
            assertThat(page.get("records").size(), is(2));
            assertThat(page.get("atEnd").asBoolean(), is(true));
        }
    }

    private static long endOffset(Rest rest, int node) {
        for (JsonNode replica :
                rest.get("/topics/t/partitions/0").orFail().json().get("replicas")) {
            if (replica.get("node").asInt() == node) {
                return replica.path("logEndOffset").asLong(-1);
            }
        }
        return -1;
    }
}
