package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Planned changes of the leader keep the records that were acknowledged with {@code acks=1}. */
class PlannedHandoverIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String TOPIC = "/topics/orders";

    private final TestCluster cluster = TestCluster.embeddedRelayed(
            "handover",
            3,
            options -> options.withLongSessions().withProperty("jofka.controller.balance-interval", "1d"));
    private final Rest api = cluster.node(3).api();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private volatile boolean isPosting = true;

    @AfterEach
    void stop() {
        isPosting = false;
        cluster.close();
    }

    @Test
    void anElectionADrainAMoveAndAStopLoseNothing() {
        cluster.createTopicOn("orders", List.of(1, 2), Map.of());
        // the follower always lacks the newest records
        cluster.links().delay(1, 2, Duration.ofMillis(30));
        CompletableFuture<Void> posting = CompletableFuture.runAsync(this::post, Thread::startVirtualThread);
        awaitPostsTo(1);
        api.post(TOPIC + "/partitions/0/elect-leader", "{\"node\":2}").orFail();
        awaitPostsTo(2);
        api.post(TOPIC + "/partitions/0/elect-leader", "{\"preferred\":true}").orFail();
        awaitPostsTo(1);
        api.post("/nodes/1/drain", "").orFail();
        awaitPostsTo(2);
        api.post("/nodes/1/resume", "").orFail();
        api.post("/reassignments", "{\"moves\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1,3]}]}")
                .orFail();
        awaitPostsTo(1);
        cluster.node(1).stop();
        awaitPostsTo(3);
        isPosting = false;
        posting.join();

        long end = api.post(TOPIC + "/records", "{\"records\":[{\"value\":-1}]}")
                .orFail()
                .json()
                .at("/results/0/offset")
                .asLong();
        for (long next = 0; next < end; ) {
            for (JsonNode record : api.get(TOPIC + "/partitions/0/records?format=text&offset=" + next)
                    .orFail()
                    .json()
                    .path("records")) {
                acknowledged.remove(
                        record.path("value").asText(), record.path("offset").asLong());
                next = record.path("offset").asLong() + 1;
            }
        }
        assertThat("acknowledged, but not at their offsets", acknowledged, is(Map.of()));
    }

    private void post() {
        for (int i = 0; isPosting; i++) {
            Rest.Answer answer = api.post(TOPIC + "/records?acks=1", "{\"records\":[{\"value\":" + i + "}]}");
            if (answer.status() == 200) {
                acknowledged.put(
                        Integer.toString(i),
                        answer.json().at("/results/0/offset").asLong());
            }
        }
    }

    private void awaitPostsTo(int leader) {
        Await.until(DEADLINE, "node " + leader + " leads", () -> cluster.leader(3, "orders", 0) == leader);
        int before = acknowledged.size();
        Await.until(DEADLINE, "posts succeed", () -> acknowledged.size() > before + 10);
    }
}
