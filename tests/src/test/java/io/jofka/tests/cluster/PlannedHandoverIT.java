package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Planned changes of the leader fail no post, and keep the records with {@code acks=1} too. */
class PlannedHandoverIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String TOPIC = "/topics/orders";

    private final TestCluster cluster = TestCluster.embeddedRelayed(
            "handover",
            3,
            options -> options.withLongSessions()
                    .withProperty("jofka.controller.balance-interval", "1d")
                    .withProperty("jofka.replica.handover-timeout", "1m"));
    private final Rest api = cluster.node(3).api();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger values = new AtomicInteger();
    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private volatile boolean isPosting = true;

    @AfterEach
    void stop() {
        isPosting = false;
        cluster.close();
    }

    @Test
    void anElectionADrainAResumeAMoveAndAStopLoseNothing() throws IOException {
        startPosting();
        api.post(TOPIC + "/partitions/0/elect-leader", "{\"node\":2}").orFail();
        awaitPostsTo(2);
        api.post(TOPIC + "/partitions/0/elect-leader", "{\"preferred\":true}").orFail();
        awaitPostsTo(1);
        api.post("/nodes/1/drain", "").orFail();
        awaitPostsTo(2);
        api.post("/nodes/2/drain", "").orFail();
        api.post("/nodes/1/resume", "").orFail();
        awaitPostsTo(1);
        api.post("/nodes/2/resume", "").orFail();
        api.post(TOPIC + "/partitions/0/elect-leader", "{\"node\":2}").orFail();
        api.post("/reassignments", "{\"moves\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1,3]}]}")
                .orFail();
        awaitPostsTo(1);
        stopDuringAStream(cluster.node(1));
        awaitPostsTo(3);
        assertNothingIsLost();
    }

    @Test
    void changesThatOverlapOrFollowAtOnceLoseNothing() {
        startPosting();
        for (int round = 0; round < 5; round++) {
            Stream.of(1, 2)
                    .map(node -> CompletableFuture.runAsync(() -> changeLeaders(node), Thread::startVirtualThread))
                    .toList()
                    .forEach(CompletableFuture::join);
            awaitPostsTo(cluster.leader(3, "orders", 0));
        }
        assertNothingIsLost();
    }

    private void changeLeaders(int node) {
        Rest.Answer election = api.post(TOPIC + "/partitions/0/elect-leader", "{\"node\":" + node + "}");
        assertThat(election.text(), election.problem(), oneOf("", "election-not-needed"));
        api.post("/nodes/" + node + "/drain", "").orFail();
        api.post("/nodes/" + node + "/resume", "").orFail();
    }

    private void startPosting() {
        cluster.createTopicOn("orders", List.of(1, 2), Map.of());
        // the follower always lacks the newest records
        cluster.links().delay(1, 2, Duration.ofMillis(30));
        for (String acks : List.of("1", "all")) {
            clients.add(CompletableFuture.runAsync(() -> post(acks), Thread::startVirtualThread));
        }
        awaitPostsTo(1);
    }

    private void assertNothingIsLost() {
        isPosting = false;
        clients.forEach(CompletableFuture::join);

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

    private void post(String acks) {
        while (isPosting) {
            int i = values.incrementAndGet();
            Rest.Answer answer = api.post(TOPIC + "/records?acks=" + acks, "{\"records\":[{\"value\":" + i + "}]}");

            acknowledged.put(
                    Integer.toString(i),
                    answer.orFail().json().at("/results/0/offset").asLong());
        }
    }

    private void awaitPostsTo(int leader) {
        Await.until(DEADLINE, "node " + leader + " leads", () -> cluster.leader(3, "orders", 0) == leader);
        int before = acknowledged.size();
        Await.until(
                DEADLINE,
                "posts succeed",
                () -> acknowledged.size() > before + 10 || clients.stream().anyMatch(CompletableFuture::isDone));
    }

    private static void stopDuringAStream(TestNode node) throws IOException {
        try (Socket socket = new Socket(node.rest().getHost(), node.rest().getPort())) {
            socket.setSoTimeout((int) DEADLINE.toMillis());
            socket.getOutputStream()
                    .write(("POST /api/v1" + TOPIC + "/records HTTP/1.1\r\nHost: localhost\r\n"
                                    + "Content-Type: application/x-ndjson\r\nContent-Length: 999\r\n\r\n{\"value\":0}\n{\"val")
                            .getBytes(StandardCharsets.UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(
                    in.lines().filter(line -> line.startsWith("{")).findFirst().orElse(""),
                    containsString("\"offset\""));
            node.stop();
            assertThat(
                    in.lines().filter(line -> line.startsWith("{")).toList(),
                    contains(containsString("Nothing after line 1 was stored")));
        }
    }
}
