package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's command line tools at three nodes: what they print, how they end, and what REST sees of it. */
@Timeout(120)
@Tag("extended")
class KafkaToolsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int RECORDS = 30;

    /** Leadership moves only when a tool asks for it. */
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.ofClass(() -> TestCluster.embedded(
            "tools", 3, options -> options.withProperty("jofka.controller.balance-interval", "1h")));

    @SuppressWarnings("NullAway.Init")
    private static KafkaTools tools;

    private final TestCluster cluster = SHARED.get();
    private final OtherFaces seen = new OtherFaces(cluster);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path scratch;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(KafkaProgram.isThere(), "Kafka's tools are not there (tests/bench/prepare): they are not run");
        tools = new KafkaTools(SHARED);
        SHARED.get().awaitOnline();
    }

    @AfterAll
    static void stop() throws IOException {
        if (tools != null) {
            tools.close();
        }
    }

    @AfterEach
    void closeClient() {
        seen.close();
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(scratch.resolve(name), text);
    }

    /** A topic with three partitions, and records "k0:v0" and so on, spread over them by key. */
    private void filled(String topic) throws Exception {
        cluster.createTopic(topic, 3, 3, Map.of());
        cluster.awaitInSync(topic, 3);
        String records = IntStream.range(0, RECORDS)
                .mapToObj(i -> "k" + i + ":v" + i + "\n")
                .collect(Collectors.joining());
        tools.feed(
                records,
                "kafka-console-producer --topic " + topic
                        + " --reader-property parse.key=true --reader-property key.separator=:");
    }

    @Test
    void topics() throws Exception {
        String create = "kafka-topics --create --topic orders --partitions 2 --replication-factor 3";
        assertThat(tools.run(create + " --config retention.ms=60000"), is("Created topic orders.\n"));
        assertThat(tools.refuse(create), containsString("Topic 'orders' already exists"));
        assertThat(tools.run(create + " --if-not-exists"), is(""));
        List<String> described =
                tools.run("kafka-topics --describe --topic orders").lines().toList();
        assertThat(described, hasSize(3));
        assertThat(
                described.getFirst(),
                allOf(
                        matchesPattern(".*PartitionCount: 2\tReplicationFactor: 3\tConfigs: .*retention.ms=60000.*"),
                        containsString("TopicId: ")));
        assertThat(described.get(1), matchesPattern("\tTopic: orders\tPartition: 0\tLeader: [123]\tReplicas: .*"));
        tools.run("kafka-topics --alter --topic orders --partitions 4");
        assertThat(seen.rest("/topics/orders").path("partitions").asInt(), is(4));
        assertThat(tools.refuse("kafka-topics --alter --topic orders --partitions 3"), containsString("4 partitions"));
        assertThat(tools.run("kafka-topics --list").lines().toList(), hasItem("orders"));
        assertThat(tools.run("kafka-topics --describe --unavailable-partitions"), is(""));
        tools.run("kafka-topics --delete --topic orders");
        assertThat(cluster.node(3).api().get("/topics/orders").status(), is(404));
        assertThat(tools.refuse("kafka-topics --describe --topic orders"), containsString("does not exist"));
    }

    @Test
    void configsOfTopics() throws Exception {
        cluster.createTopic("configured", 1, 3, Map.of());
        String topic = "kafka-configs --entity-type topics --entity-name configured";
        assertThat(
                tools.run(topic + " --alter --add-config retention.ms=5000,cleanup.policy=[compact,delete]"),
                is("Completed updating config for topic configured.\n"));
        assertThat(
                tools.run(topic + " --describe"),
                allOf(containsString("  cleanup.policy=compact,delete "), containsString("  retention.ms=5000 ")));
        assertThat(seen.config("/topics/configured", "retention.ms"), is("5000"));
        tools.run(topic + " --alter --delete-config retention.ms");
        assertThat(seen.config("/topics/configured", "retention.ms"), is("604800000"));
        assertThat(tools.refuse(topic + " --alter --add-config nonsense=1"), containsString("nonsense"));
        assertThat(tools.refuse(topic + " --alter --add-config retention.ms=x"), containsString("retention.ms"));
        assertThat(tools.run(topic + " --describe"), not(containsString("retention.ms")));
    }

    @Test
    void durabilityIsChosenAsThePageSays() throws Exception {
        assertThat(
                tools.refuse("kafka-topics --create --topic durable --config durability=replicated"),
                containsString("durability"));
        tools.run("kafka-topics --create --topic durable");
        String topic = "kafka-configs --alter --entity-type topics --entity-name durable";
        String all = "kafka-configs --alter --entity-type brokers --entity-default";
        tools.run(topic + " --add-config durability=replicated");
        assertThat(seen.config("/topics/durable", "durability"), is("replicated"));
        tools.run(topic + " --delete-config durability");
        tools.run(all + " --add-config log.durability=replicated");
        assertThat(seen.config("/topics/durable", "durability"), is("replicated"));
        tools.run(all + " --delete-config log.durability");
    }

    @Test
    void configsOfBrokersAndTheirDefault() throws Exception {
        String all = "kafka-configs --entity-type brokers --entity-default";
        String one = "kafka-configs --entity-type brokers --entity-name 1";
        tools.run(all + " --alter --add-config message.max.bytes=2000000");
        tools.run(one + " --alter --add-config log.cleaner.threads=3");
        assertThat(tools.run(all + " --describe"), containsString("  message.max.bytes=2000000 "));
        assertThat(tools.run(one + " --describe"), containsString("  log.cleaner.threads=3 "));
        assertThat(seen.config("/nodes/1", "log.cleaner.threads"), is("3"));
        assertThat(seen.config("/nodes/3", "log.cleaner.threads"), is("1"));
        assertThat(seen.config("/nodes/3", "message.max.bytes"), is("2000000"));
        tools.run(all + " --alter --delete-config message.max.bytes");
        tools.run(one + " --alter --delete-config log.cleaner.threads");
        assertThat(
                tools.run("kafka-configs --entity-type brokers --describe")
                        .lines()
                        .toList(),
                contains(
                        "Dynamic configs for broker 1 are:",
                        "Dynamic configs for broker 2 are:",
                        "Dynamic configs for broker 3 are:",
                        "Default configs for brokers in the cluster are:"));
        assertThat(seen.config("/nodes/3", "message.max.bytes"), is("1048588"));
    }

    @Test
    void configsOfGroups() throws Exception {
        String group = "kafka-configs --entity-type groups --entity-name billing";
        assertThat(
                tools.run(group + " --alter --add-config consumer.session.timeout.ms=50000"),
                is("Completed updating config for group billing.\n"));
        assertThat(tools.run(group + " --describe"), containsString("  consumer.session.timeout.ms=50000 "));
        assertThat(seen.value(ConfigResource.Type.GROUP, "billing", "consumer.session.timeout.ms"), is("50000"));
        assertThat(
                tools.refuse(group + " --alter --add-config consumer.session.timeout.ms=1"),
                containsString("consumer.session.timeout.ms"));
        tools.run(group + " --alter --delete-config consumer.session.timeout.ms");
        assertThat(tools.run(group + " --describe"), not(containsString("consumer.session.timeout.ms=50000")));
    }

    @Test
    void configsOfClientMetrics() throws Exception {
        String metrics = "kafka-client-metrics --name latency";
        tools.run(metrics + " --alter --metrics org.apache.kafka.producer. --interval 60000");
        assertThat(
                tools.run(metrics + " --describe"),
                allOf(containsString("interval.ms=60000"), containsString("metrics=org.apache.kafka.producer.")));
        assertThat(tools.run("kafka-client-metrics --list"), is("latency\n"));
        assertThat(seen.value(ConfigResource.Type.CLIENT_METRICS, "latency", "interval.ms"), is("60000"));
        assertThat(
                tools.run("kafka-configs --entity-type client-metrics --describe"),
                containsString("interval.ms=60000"));
        tools.run(metrics + " --delete");
        assertThat(tools.run("kafka-client-metrics --list"), is("\n"));
    }

    @Test
    void reassignPartitionsWithAThrottleThatIsGoneAfterwards() throws Exception {
        String body = "{\"name\":\"moved\",\"assignment\":[{\"partition\":0,\"replicas\":[1,2]}]}";
        cluster.node(1).api().post("/topics", body).orFail();
        cluster.awaitInSync("moved", 2);
        tools.feed(("x".repeat(1000) + "\n").repeat(1000), "kafka-console-producer --topic moved");
        Path plan = file(
                "plan.json",
                "{\"version\":1,\"partitions\":[{\"topic\":\"moved\",\"partition\":0,\"replicas\":[3,2]}]}");
        String command = "kafka-reassign-partitions --reassignment-json-file " + plan;
        String begun = tools.run(command + " --execute --throttle 1000");
        assertThat(
                begun,
                allOf(
                        containsString("\"replicas\":[1,2]"),
                        containsString("The inter-broker throttle limit was set to 1000 B/s"),
                        containsString("Successfully started partition reassignment for moved-0")));
        assertThat(
                tools.run("kafka-reassign-partitions --list"),
                containsString("moved-0: replicas: 3,2,1. adding: 3. removing: 1."));
        assertThat(tools.run(command + " --verify"), containsString("moved-0 is still in progress"));
        assertThat(throttles(), is(List.of("1000", "0:1,0:2", "0:3")));
        assertThat(
                tools.run(command + " --cancel"),
                containsString("Successfully cancelled partition reassignment for: moved-0"));
        assertThat(seen.replicas("moved", 0), containsInAnyOrder("1", "2"));
        assertThat(throttles(), is(NO_THROTTLES));

        tools.run(command + " --execute --throttle 100000000");
        String complete = "Reassignment of partition moved-0 is completed.";
        String[] verified = {""};
        Await.until(DEADLINE, () -> "complete: " + verified[0], () -> {
            try {
                verified[0] = tools.run(command + " --verify");
            } catch (Exception e) {
                throw new AssertionError(e);
            }
            return verified[0].contains(complete);
        });
        assertThat(verified[0], containsString("Clearing broker-level throttles on brokers 1,2,3"));
        assertThat(seen.replicas("moved", 0), is(List.of("3", "2")));
        assertThat(throttles(), is(NO_THROTTLES));
        assertThat(tools.run("kafka-reassign-partitions --list"), is("No partition reassignments found.\n"));
    }

    private static final List<String> NO_THROTTLES = List.of(Long.toString(Long.MAX_VALUE), "", "");

    private List<String> throttles() {
        return List.of(
                seen.config("/nodes/3", "follower.replication.throttled.rate"),
                seen.config("/topics/moved", "leader.replication.throttled.replicas"),
                seen.config("/topics/moved", "follower.replication.throttled.replicas"));
    }

    @Test
    void consumerGroups() throws Exception {
        filled("read");
        new ConsumerGroupSteps(cluster, tools, seen, scratch).take();
    }

    @Test
    void groups() throws Exception {
        filled("grouped");
        for (String protocol : List.of("classic", "consumer")) {
            tools.run("kafka-console-consumer --topic grouped --from-beginning --max-messages 1 --group grouped-"
                    + protocol + " --command-property group.protocol=" + protocol);
        }
        String list = tools.run("kafka-groups --list");
        assertThat(
                KafkaTools.rows(list, "grouped-classic"), contains(contains("grouped-classic", "Classic", "consumer")));
        assertThat(
                KafkaTools.rows(list, "grouped-consumer"),
                contains(contains("grouped-consumer", "Consumer", "consumer")));
        assertThat(tools.run("kafka-groups --list --group-type classic"), not(containsString("grouped-consumer")));
    }

    @Test
    void leaderElection() throws Exception {
        String body = "{\"name\":\"led\",\"assignment\":[{\"partition\":0,\"replicas\":[1,2,3]}]}";
        cluster.node(1).api().post("/topics", body).orFail();
        cluster.awaitInSync("led", 3);
        String elect = "kafka-leader-election --election-type preferred --topic led --partition ";
        assertThat(tools.run(elect + 0), is("Valid replica already elected for partitions led-0\n"));
        cluster.node(1)
                .api()
                .post("/topics/led/partitions/0/elect-leader", "{\"node\":3}")
                .orFail();
        cluster.awaitSameMetadata();
        assertThat(
                tools.run(elect + 0), is("Successfully completed leader election (PREFERRED) for partitions led-0\n"));
        assertThat(seen.rest("/topics/led/partitions/0").path("leader").asInt(), is(1));
        assertThat(tools.refuse(elect + 9), containsString("Topic 'led' has no partition 9"));
    }

    @Test
    void logDirs() throws Exception {
        filled("stored");
        cluster.awaitInSync("stored", 3);
        String printed = tools.run("kafka-log-dirs --describe --topic-list stored");
        JsonNode brokers =
                Rest.JSON.readTree(printed.substring(printed.indexOf('{'))).path("brokers");
        assertThat(brokers.findValuesAsText("broker"), contains("1", "2", "3"));
        assertThat(brokers.findValuesAsText("partition"), hasSize(9));
        for (int i = 0; i < 3; i++) {
            JsonNode directory = brokers.path(i).path("logDirs").path(0);
            assertThat(
                    directory.path("logDir").asText(),
                    startsWith(cluster.options(i + 1).data().toString()));
            assertThat(directory.at("/partitions/0/size").asInt() > 0, is(true));
        }
    }

    @Test
    void metadataQuorum() throws Exception {
        int leader = cluster.controller();
        assertThat(
                tools.run("kafka-metadata-quorum describe --status"),
                allOf(
                        containsString("ClusterId:              tools\n"),
                        containsString("LeaderId:               " + leader)));
        List<String> lines = tools.run("kafka-metadata-quorum describe --replication")
                .lines()
                .toList();
        assertThat(lines, hasSize(4));
        assertThat(lines.get(1), matchesPattern(leader + "\\s+[\\w-]{22}\\s+\\d+\\s+0\\s.*Leader\\s*"));
        assertThat(
                lines.subList(2, 4).stream()
                        .filter(one -> one.contains("Follower"))
                        .toList(),
                hasSize(2));
    }

    @Test
    void getOffsetsAndDeleteRecords() throws Exception {
        filled("shortened");
        List<Long> ends = seen.ends("shortened");
        String offsets = "kafka-get-offsets --topic shortened";
        assertThat(tools.run(offsets), is(offsets("shortened", ends)));
        assertThat(tools.run(offsets + " --time earliest"), is(offsets("shortened", List.of(0L, 0L, 0L))));
        Path file = file(
                "delete.json",
                "{\"version\":1,\"partitions\":[{\"topic\":\"shortened\",\"partition\":0,\"offset\":2},"
                        + "{\"topic\":\"shortened\",\"partition\":1,\"offset\":-1}]}");
        assertThat(
                tools.run("kafka-delete-records --offset-json-file " + file)
                        .lines()
                        .toList(),
                hasItems(
                        "partition: shortened-0\tlow_watermark: 2",
                        "partition: shortened-1\tlow_watermark: " + ends.get(1)));
        assertThat(tools.run(offsets + " --time earliest"), is(offsets("shortened", List.of(2L, ends.get(1), 0L))));
        assertThat(
                seen.rest("/topics/shortened/partitions/0")
                        .path("logStartOffset")
                        .asInt(),
                is(2));
    }

    private static String offsets(String topic, List<Long> offsets) {
        return IntStream.range(0, 3)
                .mapToObj(i -> topic + ":" + i + ":" + offsets.get(i) + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void features() throws Exception {
        assertThat(
                KafkaTools.rows(tools.run("kafka-features describe"), "Feature:").stream()
                        .map(words -> words.get(1))
                        .toList(),
                hasItems("metadata.version", "group.version"));
    }

    @Test
    void transactions() throws Exception {
        assertThat(tools.run("kafka-transactions list").strip(), matchesPattern("TransactionalId\\s+Coordinator.*"));
        filled("produced");
        List<List<String>> producers = KafkaTools.rows(
                tools.run("kafka-transactions describe-producers --topic produced --partition 0"), "None");
        JsonNode producer = seen.rest("/topics/produced/partitions/0/producers").at("/items/0");
        assertThat(
                producers, contains(hasItem(equalTo(producer.path("producerId").asText()))));
        for (int node : cluster.ids()) {
            assertThat(
                    tools.run("kafka-transactions find-hanging --broker-id " + node)
                            .lines()
                            .toList(),
                    hasSize(1));
        }
    }

    @Test
    void clusterAndApiVersions() throws Exception {
        assertThat(tools.run("kafka-cluster cluster-id"), is("Cluster ID: tools\n"));
        String endpoints = tools.run("kafka-cluster list-endpoints");
        for (int node : cluster.ids()) {
            String port = cluster.node(node).kafka().replace("127.0.0.1:", "");
            assertThat(
                    KafkaTools.rows(endpoints, port), contains(hasItems(Integer.toString(node), "unfenced", "broker")));
        }
        String versions = tools.run("kafka-broker-api-versions");
        assertThat(
                versions.lines()
                        .filter(line -> line.contains("isFenced: false"))
                        .toList(),
                hasSize(3));
        assertThat(versions, containsString("Fetch(1): 4 to 18 [usable: 18]"));
    }

    @Test
    void consoleProducerAndConsumer() throws Exception {
        filled("typed");
        String read = tools.run("kafka-console-consumer --topic typed --from-beginning --max-messages " + RECORDS
                + " --formatter-property print.key=true --formatter-property key.separator=:");
        assertThat(
                read.lines().toList(),
                hasItems(IntStream.range(0, RECORDS)
                        .mapToObj(i -> "k" + i + ":v" + i)
                        .toArray(String[]::new)));
        assertThat(
                tools.run("kafka-console-consumer --topic typed --partition 1 --offset 2 --max-messages 1"
                        + " --formatter-property print.offset=true --formatter-property print.partition=true"),
                startsWith("Partition:1\tOffset:2\tv"));
    }

    @Test
    void performanceTests() throws Exception {
        cluster.createTopic("measured", 3, 3, Map.of());
        assertThat(
                tools.run("kafka-producer-perf-test --topic measured --num-records 500 --record-size 100 --throughput"
                        + " -1"),
                startsWith("500 records sent, "));
        assertThat(seen.ends("measured").stream().mapToLong(end -> end).sum(), is(500L));
        List<String> figures = tools.run("kafka-consumer-perf-test --topic measured --num-records 500")
                .lines()
                .toList();
        assertThat(figures.getLast().split(", ", -1)[4], is("500"));
    }

    @Test
    void streamsApplicationReset() throws Exception {
        filled("streamed");
        cluster.createTopic("words-counts-changelog", 1, 1, Map.of());
        tools.run("kafka-consumer-groups --group words --reset-offsets --topic streamed --to-latest --execute");
        assertThat(
                tools.run("kafka-streams-application-reset --application-id words --input-topics streamed --force"),
                containsString("Topic: streamed Partition: 1 Offset: 0"));
        assertThat(seen.committed("words"), is(List.of(0L, 0L, 0L)));
        assertThat(cluster.node(1).api().get("/topics/words-counts-changelog").status(), is(404));
    }

    @Test
    void replicaVerification() throws Exception {
        filled("compared");
        try (KafkaProgram tool = KafkaProgram.start(
                "replica-verification",
                "org.apache.kafka.tools.ReplicaVerificationTool",
                "--broker-list=" + cluster.bootstrap(),
                "--topics-include=compared",
                "--report-interval-ms=100")) {
            Await.until(
                    DEADLINE,
                    tool::toString,
                    () -> tool.tail().contains("max lag is 0 for partition compared-")
                            && tool.tail().contains("among 3 partitions"));
        }
    }

    /** In a process of its own, at whose end it tells the most. */
    @Test
    void verifiableProducer() throws Exception {
        cluster.createTopic("verified", 3, 3, Map.of());
        String printed = KafkaProgram.run(
                DEADLINE,
                "org.apache.kafka.tools.VerifiableProducer",
                "--bootstrap-server=" + cluster.bootstrap(),
                "--topic=verified",
                "--max-messages=50");
        assertThat(
                printed.lines()
                        .filter(line -> line.contains("producer_send_success"))
                        .toList(),
                hasSize(50));
        assertThat(printed, containsString("\"sent\":50,\"acked\":50"));
        assertThat(seen.ends("verified").stream().mapToLong(end -> end).sum(), is(50L));
    }
}
