package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.Killable;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Members over REST on one node: the first poll, sharing with each other and with a Java consumer, a restart. */
class RestGroupsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int PARTITIONS = 6;

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        cluster = Killable.single("rest-groups");
        node = cluster.node(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Creates the topic and fills it. */
    private static void fill(String topic, int records) {
        if (node.api().get("/topics/" + topic).status() == 404) {
            node.api().createTopic(topic, PARTITIONS, Map.of());
        }
        Map<String, Object> config = Map.of("bootstrap.servers", node.kafka());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, new byte[10]));
            }
        }
    }

    private static JsonNode call(String method, String path, String body) {
        return node.api()
                .send(method, path, BodyPublishers.ofString(body), Map.of("Content-Type", "application/json"))
                .orFail()
                .json();
    }

    @Test
    void theFirstPollHasRecordsInAHundredOfAHundredRuns() {
        fill("first", 60);
        for (int i = 0; i < 100; i++) {
            String member = "/groups/first-" + i + "/members/m";
            String cursor = call("PUT", member, "{\"topics\":[\"first\"]}")
                    .path("cursor")
                    .asText();
            JsonNode page = call("POST", member + "/poll", "{\"cursor\":\"" + cursor + "\"}");
            assertThat("run " + i, page.path("records").size(), is(60));
        }
    }

    @Test
    void membersShareHandOverAndGoOnAfterARestart() throws Exception {
        fill("shared", 3_000);
        Progress progress = new Progress();
        List<Rest> nodes = List.of(node.api());
        try (RestConsumer one = new RestConsumer(nodes, "sharers", "one", "shared", progress)) {
            Await.until(DEADLINE, progress::toString, () -> progress.records() == 3_000);
            try (RestConsumer two = new RestConsumer(nodes, "sharers", "two", "shared", progress)) {
                Await.until(DEADLINE, "both have partitions", () -> one.assigned() == 3 && two.assigned() == 3);
                fill("shared", 3_000);
                Await.until(DEADLINE, progress::toString, () -> progress.records() == 6_000);
            }
            Await.until(DEADLINE, "one has all again", () -> one.assigned() == PARTITIONS);
            node.kill();
            cluster.start(1);
            node = cluster.node(1);
            fill("shared", 3_000);
            Await.until(DEADLINE, progress::toString, () -> progress.records() == 9_000);
        }
        System.out.println("REST members on one node: " + progress);
        assertThat(progress.lateRepeats(), empty());
        assertThat("no member was forgotten", progress.rejoined(), empty());
        JsonNode lag = call("GET", "/groups/sharers/lag", "");
        assertThat(lag.toString(), lag.path("lagRecords").asInt(-1), is(0));
    }

    @Test
    void aJavaConsumerAndARestMemberAreInOneGroup() throws Exception {
        fill("mixed", 600);
        Progress progress = new Progress();
        Queue<String> seen = Member.nothingSeen();
        Map<String, Object> config = Member.config(node.kafka(), "mixers", "consumer");
        try (RestConsumer rest = new RestConsumer(List.of(node.api()), "mixers", "rest", "mixed", progress);
                Member java = new Member("java", config, "mixed", seen)) {
            Await.until(
                    DEADLINE,
                    () -> "both have partitions: " + rest.assigned() + " " + java.assigned(),
                    () -> rest.assigned() == 3 && java.assigned().size() == 3);
            fill("mixed", 600);
            Await.until(DEADLINE, progress::toString, () -> progress.records() + seen.size() == 1_200);
        }
        assertThat(progress.repeats(), is(0));
    }
}
