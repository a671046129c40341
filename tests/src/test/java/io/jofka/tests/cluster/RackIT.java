package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Reads from followers, on three nodes in the racks r1 to r3. */
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RackIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String FETCHED = "jofka_broker_fetched_bytes_total";
    private static final String FROM_FOLLOWER = "jofka_broker_follower_read_bytes_total";

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void start(@TempDir Path store) {
        cluster = TestCluster.embeddedRelayed(
                "racks",
                3,
                options -> options.withLongSessions()
                        .withProperty("jofka.rack", "r" + options.properties().get("server.node-id"))
                        .withProperty("jofka.tier.url", store.toUri().toString())
                        .withProperty("jofka.tier.interval", "1s"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static double metric(int node, String name) {
        return cluster.node(node)
                .api()
                .get("//metrics")
                .orFail()
                .text()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private static void produce(String topic, String value) {
        String body = "{\"records\":[{\"value\":" + value + "}]}";
        cluster.node(1).api().post("/topics/" + topic + "/records", body).orFail();
    }

    /** Creates a topic that node 1 leads, with the record 0, and waits until the follower serves it. */
    private static void create(String topic, int follower) {
        cluster.createTopicOn(topic, List.of(1, 2, 3), Map.of());
        produce(topic, "0");
        double before = metric(follower, FROM_FOLLOWER);
        Await.until(
                DEADLINE,
                "the follower serves",
                () -> kcat(topic, follower, 1).equals(List.of("0")) && metric(follower, FROM_FOLLOWER) > before);
    }

    private static List<String> kcat(String topic, int rack, int count) {
        String line = "kcat -C -b %s -t %s -o 0 -c %d -X client.rack=r%d -X auto.offset.reset=error"
                .formatted(cluster.bootstrap(), topic, count, rack);
        return Commands.run(DEADLINE, List.of(line.split(" ", -1)))
                .orFail()
                .lines()
                .toList();
    }

    private static KafkaConsumer<String, String> consumer(int rack, String... topics) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "client.rack",
                        "r" + rack,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "none"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(
                Arrays.stream(topics).map(topic -> new TopicPartition(topic, 0)).toList());
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        return consumer;
    }

    private static List<String> poll(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        Await.until(DEADLINE, () -> count + " records, not " + values, () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
        return values;
    }

    @Test
    void consumersReadCommittedRecordsFromTheirRackAlone() {
        create("near", 2);
        cluster.createTopicOn("led-there", List.of(2, 3, 1), Map.of());
        try (var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "near"),
                        new StringSerializer(),
                        new StringSerializer());
                var consumer = consumer(2, "near", "led-there")) {
            producer.initTransactions();
            double before = metric(1, FETCHED);
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("near", "aborted"));
            producer.flush();
            produce("near", "1");
            produce("led-there", "2");
            assertThat(poll(consumer, 2), containsInAnyOrder("0", "2"));
            producer.abortTransaction();
            assertThat(poll(consumer, 1), contains("1"));
            assertThat(kcat("near", 2, 2), contains("0", "1"));
            assertThat("bytes that the leader sent to consumers", metric(1, FETCHED), is(before));

            assertThat("a rack without nodes", kcat("near", 9, 2), contains("0", "1"));
            assertThat(metric(1, FETCHED), greaterThan(before));
        }
    }

    @Test
    void restReadsFromTheLocalReplicaSeeEveryAcknowledgedChange() {
        cluster.createTopicOn("rest", List.of(1, 2, 3), Map.of());
        Rest follower = cluster.node(3).api();
        String records = "/topics/rest/partitions/0/records";
        double before = metric(3, FROM_FOLLOWER);
        for (int count = 1; count <= 20; count++) {
            produce("rest", "1");
            JsonNode page = follower.get(records + "?offset=0").orFail().json();
            assertThat(page.get("records").size(), is(count));
            assertThat(page.get("highWatermark").asInt(), is(count));
        }
        assertThat(metric(3, FROM_FOLLOWER), greaterThan(before));
        for (int offset = 0; offset < 20; offset++) {
            for (String form : List.of("batches?", "batches?maxBytes=200&", "records?", "records?maxRecords=2&")) {
                String path = "/topics/rest/partitions/0/" + form + "offset=" + offset;
                assertThat(
                        path,
                        follower.get(path).orFail().body(),
                        is(cluster.node(1).api().get(path).body()));
            }
        }
        cluster.node(1)
                .api()
                .post("/topics/rest/partitions/0/truncate", "{\"beforeOffset\":5}")
                .orFail();
        assertThat(follower.get(records + "?offset=4").problem(), is("offset-out-of-range"));
    }

    @Test
    void aConsumerReadsRemoteRecordsFromTheLeaderAndThenReturnsToItsRack() {
        cluster.createTopicOn("tiered", List.of(1, 3), Map.of("remote.storage.enable", "true"));
        Rest rest = cluster.node(1).api();
        produce("tiered", "0");
        Await.until(
                DEADLINE,
                "the upload",
                () -> rest.get("/topics/tiered/partitions/0")
                                .json()
                                .path("remoteEndOffset")
                                .asInt()
                        == 1);
        // a new replica starts after the remote records
        rest.post("/reassignments", "{\"moves\":[{\"topic\":\"tiered\",\"partition\":0,\"replicas\":[1,3,2]}]}")
                .orFail();
        cluster.awaitInSync("tiered", 3);
        double before = metric(2, FROM_FOLLOWER);
        try (var consumer = consumer(2, "tiered")) {
            assertThat(poll(consumer, 1), contains("0"));
            Await.until(DEADLINE, "the follower serves", () -> {
                produce("tiered", "1");
                return poll(consumer, 1).equals(List.of("1")) && metric(2, FROM_FOLLOWER) > before;
            });
            double fromLeader = metric(1, FETCHED);
            consumer.seek(new TopicPartition("tiered", 0), 0);
            assertThat(poll(consumer, 1).getFirst(), is("0"));
            assertThat(metric(1, FETCHED), greaterThan(fromLeader));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void consumersLeaveAFollowerThatIsCutOff() {
        int follower = cluster.controller() == 2 ? 3 : 2;
        create("cut", follower);
        try (var consumer = consumer(follower, "cut");
                Background other = new Background()) {
            assertThat(poll(consumer, 1), contains("0"));
            double before = metric(follower, FROM_FOLLOWER);
            other.start("kcat", () -> assertThat(kcat("cut", follower, 2), contains("0", "1")));
            Await.until(DEADLINE, "kcat reads from the follower", () -> metric(follower, FROM_FOLLOWER) > before);
            cluster.links().isolate(follower);
            produce("cut", "1");
            assertThat(poll(consumer, 1), contains("1"));
            other.finish();
        }
    }
}
