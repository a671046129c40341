package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.bench.SecureListeners;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.KafkaCluster;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.tools.KafkaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/use/moving.md from Apache Kafka with SCRAM over TLS to three nodes, under load and while nodes of both clusters are killed.
 * {@code -Dbrokers=3} starts three Kafka brokers instead of one, and kills each node of both clusters.
 */
@Tag("cluster")
@Tag("extended")
class KafkaMoveIT {
    private static final int BROKERS = Integer.getInteger("brokers", 1);
    private static final String PASSWORD = "a password of the link";
    private static final Pattern BATCH = Pattern.compile(
            "(baseOffset: .*) partitionLeaderEpoch: \\d+ (.*) position: \\d+ (.* crc: \\d+ isvalid: true)");

    @Test
    void batchesGroupsAndAStreamsApplicationMoveExactly(@TempDir Path scratch) throws IOException {
        assumeTrue(
                KafkaProgram.isThere() && KafkaNode.prepared(),
                "Kafka is not there (tests/bench/prepare): nothing is moved");
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: nothing is moved");
        SecureListeners secure = new SecureListeners(scratch);
        Path links = scratch.resolve("links");
        Shop shop = new Shop(scratch);
        try (TestCluster jofka =
                        TestCluster.start("move", 3, node -> node.withProperty("jofka.links.dir", links.toString()));
                Site target = new Site(jofka.bootstrap(), Map.of())) {
            try (KafkaCluster kafka = KafkaCluster.start(
                            BROKERS, List.of("-Xmx400m", "-XX:TieredStopAtLevel=1"), settings(secure));
                    Site source = new Site(kafka.kafka(), secure.client());
                    Site asLink = new Site(kafka.kafka(), scram(source, secure))) {
                asLink.saveConnection(links, "old");
                Shop.createTopics(source);
                shop.produce(source, () -> false);
                shop.readWithJava(source, shop.committed.size() / 2);
                shop.readWithKcat(source, secure.librdkafka());
                jofka.awaitOnline();
                EmbeddedCli cli = new EmbeddedCli(jofka.node(1).rest(), scratch);
                assertThat(
                        cli.run("link create old --topics * --dry-run").ok(),
                        stringContainsInOrder(
                                "orders", "planned", "groups are copied: java, librdkafka", "password here", "link"));
                cli.run("link create old --topics *").ok();
                runUnderFaults(shop, source, kafka, jofka);
                cli.run("link promote old --within 3m").ok();
                compareSegments(kafka, jofka);
            }
            KafkaStreams counting = shop.startCounting(target, "at-jofka");
            try {
                shop.produce(target, () -> false);
                shop.readWithJava(target, shop.committed.size());
                shop.readWithKcat(target, List.of());
                shop.awaitCounts(target);
            } finally {
                Shop.stop(counting);
            }
            shop.checkPrices(target);
            List<String> orders = shop.committed.stream().sorted().toList();
            assertThat(shop.readByJava.stream().sorted().toList(), is(orders));
            assertThat(shop.readByKcat.stream().sorted().toList(), is(orders));
        }
    }

    private static void runUnderFaults(Shop shop, Site source, KafkaCluster kafka, TestCluster jofka) {
        KafkaStreams counting = shop.startCounting(source, "at-kafka");
        try (Background load = new Background()) {
            load.start("the producers", () -> shop.produce(source, load::running));
            shop.readWithJava(source, shop.readByJava.size() + 1);
            for (int node = 1; node <= BROKERS; node++) {
                int leader = BROKERS == 1 ? jofka.leader(Shop.ORDERS, 0) : node;
                jofka.process(leader).kill();
                kafka.kill(node);
                kafka.startAll();
                jofka.start(leader);
                int before = shop.committed.size();
                load.await(Site.DEADLINE, () -> "the producers go on", () -> shop.committed.size() > before);
                jofka.awaitInSync(Shop.ORDERS, 3);
            }
            load.finish();
            shop.awaitCounts(source);
        } finally {
            Shop.stop(counting);
        }
        // these orders are counted only after the move
        shop.produce(source, () -> false);
    }

    private static Map<String, String> settings(SecureListeners secure) {
        Map<String, String> settings = new HashMap<>(secure.ofKafka());
        settings.put("inter.broker.listener.name", "PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512");
        settings.put(
                "listener.name.plaintext.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        for (String key : List.of("offsets.topic", "transaction.state.log", "default")) {
            settings.put(key + ".replication.factor", "" + BROKERS);
        }
        settings.putAll(Map.of(
                "min.insync.replicas", "" + (BROKERS + 1) / 2,
                "transaction.state.log.min.isr", "" + (BROKERS + 1) / 2,
                "offsets.topic.num.partitions", "3",
                "transaction.state.log.num.partitions", "3",
                "group.initial.rebalance.delay.ms", "0",
                "log.cleaner.backoff.ms", "500",
                "log.cleaner.dedupe.buffer.size", "4000000"));
        return settings;
    }

    /** Creates the link's user, and returns its login. */
    private static Map<String, String> scram(Site source, SecureListeners secure) {
        Site.get(source.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "link", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD)))
                .all());
        Map<String, String> login = new HashMap<>(secure.client());
        login.put("sasl.mechanism", "SCRAM-SHA-512");
        login.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"link\" password=\""
                        + PASSWORD + "\";");
        return login;
    }

    private static void compareSegments(KafkaCluster kafka, TestCluster jofka) throws IOException {
        jofka.awaitInSync(Shop.ORDERS, 3);
        String id = jofka.node(1)
                .api()
                .get("/topics/" + Shop.ORDERS)
                .orFail()
                .json()
                .path("id")
                .asText();
        int inSync = jofka.leader(Shop.ORDERS, 0);
        List<String> original = batches(kafka.data(1), Shop.ORDERS);
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            assertThat(original, hasItem(containsString("compresscodec: " + codec)));
        }
        assertThat(batches(jofka.options(inSync).data().resolve("log"), id), is(original));
    }

    /** What Kafka's own tool says about each batch of a topic, without its leader epoch and its position in the file. */
    private static List<String> batches(Path directory, String topic) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            String segments = files.map(file -> directory.relativize(file).toString())
                    .filter(file -> file.matches(Pattern.quote(topic) + "-\\d+/\\d+\\.log"))
                    .sorted()
                    .map(file -> directory.resolve(file).toString())
                    .collect(Collectors.joining(","));
            return KafkaProgram.run(Site.DEADLINE, "org.apache.kafka.tools.DumpLogSegments", "--files", segments)
                    .lines()
                    .map(BATCH::matcher)
                    .filter(Matcher::matches)
                    .map(batch -> batch.group(1) + " " + batch.group(2) + " " + batch.group(3))
                    .toList();
        }
    }
}
