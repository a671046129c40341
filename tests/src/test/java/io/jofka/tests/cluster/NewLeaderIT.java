package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What REST readers see while a new leader does not know the high watermark yet. */
@Tag("cluster")
class NewLeaderIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int PARTITIONS = 6;

    private static Rest.Answer post(Rest rest, String topicAndQuery, int partition) {
        return rest.post("/topics/" + topicAndQuery, "{\"records\":[{\"partition\":" + partition + ",\"value\":1}]}");
    }

    @Test
    void aReadCoversEveryAcknowledgedRecordWhileOtherNodesRestart() {
        try (TestCluster cluster = TestCluster.start("new-leader", 3)) {
            cluster.createTopic("t", PARTITIONS, 3, Map.of());
            cluster.awaitInSync("t", 3);
            Rest rest = cluster.node(1).api();
            AtomicBoolean over = new AtomicBoolean();
            List<CompletableFuture<List<String>>> clients = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                int partition = i;
                clients.add(CompletableFuture.supplyAsync(
                        () -> writeAndRead(rest, partition, over),
                        task -> Thread.ofVirtual().start(task)));
            }
            try {
                for (int id : List.of(2, 3, 2, 3)) {
                    cluster.node(id).stop();
                    cluster.start(id);
                    cluster.awaitInSync("t", 3);
                }
            } finally {
                over.set(true);
            }
            assertThat(
                    clients.stream().flatMap(client -> client.join().stream()).toList(), empty());
        }
    }

    /** Returns the responses that end before a record that was acknowledged earlier. */
    private static List<String> writeAndRead(Rest rest, int partition, AtomicBoolean over) {
        List<String> early = new ArrayList<>();
        long acknowledged = 0;
        int pages = 0;
        while (!over.get()) {
            acknowledged += post(rest, "t/records", partition).status() == 200 ? 1 : 0;
            for (String offset : List.of("0&maxRecords=1", "latest", "-1")) {
                Rest.Answer answer = rest.get("/topics/t/partitions/" + partition + "/records?offset=" + offset);
                if (answer.status() == 200) {
                    pages++;
                    if (answer.json().get("highWatermark").asLong() < acknowledged) {
                        early.add("after " + acknowledged + " records: " + answer.text());
                    }
                }
            }
        }
        assertThat(pages, is(greaterThan(100)));
        return early;
    }

    @Test
    void aLeaderWithoutEnoughReplicasServesOlderRecordsAndReportsNoEnd() {
        try (TestCluster cluster = TestCluster.start("new-leader-alone", 3)) {
            cluster.createTopic("t", 1, 3, Map.of("min.insync.replicas", "3"));
            cluster.awaitInSync("t", 3);
            int leader = cluster.leader(1, "t", 0);
            int next = leader % 3 + 1;
            int missing = next % 3 + 1;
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
                    () -> rest.get(remainder).status() == 200);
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
