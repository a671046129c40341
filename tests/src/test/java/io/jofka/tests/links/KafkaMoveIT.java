package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.bench.SecureListeners;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.KafkaCluster;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.tools.KafkaProgram;
import io.jofka.tests.tools.MovingGuide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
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
    private static final Map<String, String> SMALL = Map.of(
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3",
            "group.initial.rebalance.delay.ms", "0",
            "transaction.max.timeout.ms", "3600000",
            "log.cleaner.dedupe.buffer.size", "4000000");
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

    @Test
    void threeApplicationsMoveOneAtATimeWhileTheirOldGroupsDisappear(@TempDir Path scratch) throws IOException {
        assumeTrue(KafkaNode.prepared(), "Kafka is not there (tests/bench/prepare): nothing is moved");
        try (KafkaNode kafka = KafkaNode.startQuickly(SMALL);
                Site source = new Site(kafka.kafka(), Map.of());
                LinkedNode jofka = new LinkedNode("stepwise", scratch)) {
            List<Relay> applications = List.of(
                    new Relay("billing", "orders", "invoices"),
                    new Relay("shipping", "orders", "parcels"),
                    new Relay("mailing", "orders", "mails"));
            source.createTopic("orders", 2, Map.of());
            source.createTopic("ticks", 1, Map.of());
            applications.forEach(one -> source.createTopic(one.output(), 1, Map.of()));
            List<String> orders = new ArrayList<>(write(source, "orders", 1, "quiet"));
            jofka.connect("old", source);
            jofka.cli("link create old --topics *").ok();
            for (int moved = 0; moved < applications.size(); moved++) {
                Relay moving = applications.get(moved);
                orders.addAll(write(source, "orders", 0, "before-" + moving.group()));
                applications.subList(moved, applications.size()).forEach(one -> one.run(source));
                jofka.cli("link promote old --within 3m --topics " + moving.output())
                        .ok();
                orders.addAll(write(source, "orders", 0, "after-" + moving.group()));
                awaitRounds(source, jofka);
                try (KafkaConsumer<String, String> member = moving.join(jofka.site)) {
                    moving.process(jofka.site, member);
                    // the second application is still running when its old group disappears
                    if (moved == 1) {
                        deleteGroup(source, moving.group(), jofka);
                    }
                }
                if (moved != 1) {
                    deleteGroup(source, moving.group(), jofka);
                }
                for (Relay restarted : applications.subList(0, moved + 1)) {
                    restarted.run(jofka.site);
                    assertThat(values(jofka.site, restarted.output()), is(sorted(orders)));
                }
            }
            jofka.cli("link promote old --within 3m").ok();
            orders.addAll(write(jofka.site, "orders", 1, "at-jofka"));
            for (Relay restarted : applications) {
                restarted.run(jofka.site);
                assertThat(values(jofka.site, restarted.output()), is(sorted(orders)));
            }
            assertThat(errors(jofka), is("[]"));
        }
    }

    @Test
    void anApplicationRollsBackToKafkaWithWhatItHasWrittenSinceThePromotion(@TempDir Path scratch) throws IOException {
        assumeTrue(
                KafkaProgram.isThere() && KafkaNode.prepared(),
                "Kafka is not there (tests/bench/prepare): nothing is rolled back");
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: nothing is rolled back");
        try (KafkaNode kafka = KafkaNode.startQuickly(SMALL);
                Site source = new Site(kafka.kafka(), Map.of());
                LinkedNode jofka = new LinkedNode("rollback", scratch)) {
            Relay billing = new Relay("billing", "orders", "prices");
            source.createTopic("orders", 4, Map.of());
            source.createTopic("prices", 1, Map.of());
            // partition 1 gets records only at Kafka, 2 only at Jofka, and 3 none
            List<String> orders = new ArrayList<>(write(source, "orders", 0, "early"));
            orders.addAll(write(source, "orders", 1, "quiet"));
            billing.run(source);
            orders.addAll(write(source, "orders", 0, "unread"));
            jofka.connect("old", source);
            source.createTopic("__heartbeat", 1, Map.of());
            assertThat(
                    jofka.cli("link create old --topics *").ok(),
                    allOf(
                            containsString("begin with __: __heartbeat."),
                            containsString("jofka.transactions.max-timeout=3600000"),
                            not(containsString("older than Kafka 4")),
                            not(containsString("log.dirs"))));
            jofka.cli("link promote old --within 3m").ok();
            orders.addAll(write(jofka.site, "orders", 0, "at-jofka"));
            orders.addAll(write(jofka.site, "orders", 2, "first"));
            billing.run(jofka.site);

            assertThat(jofka.cli("link status old").ok(), not(containsString("Only the source has")));
            jofka.cli("link delete old").ok();
            MovingGuide guide =
                    new MovingGuide(Files.createDirectory(scratch.resolve("guide")), kafka.kafka(), jofka.node.kafka());
            guide.beginAfterLink().orFail();
            try (KafkaProgram mirror = guide.startMirrorMaker("mirror-maker-rollback")) {
                orders.addAll(write(jofka.site, "orders", 0, "meanwhile"));
                billing.run(jofka.site);
                // the page's command also names a group that reads the prices
                jofka.site.commit("billing", "prices", jofka.site.offset("prices", OffsetSpec.latest()));
                Await.until(
                        Site.DEADLINE,
                        () -> "MirrorMaker has copied the prices\n" + mirror.tail(),
                        () -> values(source, "prices").containsAll(orders));
                assertThat(guide.switchWhenCopied("jofka", "kafka").orFail(), containsString("Switched."));
            }
            orders.addAll(write(source, "orders", 0, "back"));
            billing.run(source);
            assertThat(values(source, "orders"), is(sorted(orders)));
            assertThat(values(source, "prices"), is(sorted(orders)));
        }
    }

    /** An application that copies its input in transactions. Like librdkafka, it commits only the partitions from which it has got records. */
    private record Relay(String group, String input, String output) {
        KafkaConsumer<String, String> join(Site site) {
            KafkaConsumer<String, String> member = site.consumer(Map.of("group.id", group));
            member.subscribe(List.of(input));
            return member;
        }

        /** Starts, processes all that is there, and stops. */
        void run(Site site) {
            try (KafkaConsumer<String, String> member = join(site)) {
                process(site, member);
            }
        }

        void process(Site site, KafkaConsumer<String, String> member) {
            try (KafkaProducer<String, String> producer = site.transactional(group)) {
                Await.until(Site.DEADLINE, group + " has processed its input", () -> {
                    ConsumerRecords<String, String> records = member.poll(Duration.ofMillis(100));
                    if (!records.isEmpty()) {
                        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(records.nextOffsets());
                        offsets.keySet().retainAll(records.partitions());
                        producer.beginTransaction();
                        records.forEach(record -> Site.send(producer, output, record.value()));
                        producer.sendOffsetsToTransaction(offsets, member.groupMetadata());
                        producer.commitTransaction();
                    }
                    return !member.assignment().isEmpty()
                            && member.endOffsets(member.assignment()).entrySet().stream()
                                    .allMatch(end -> member.position(end.getKey()) >= end.getValue());
                });
            }
            site.awaitStable(output, 0);
        }
    }

    /** Commits one transaction and aborts another. Returns the committed values. */
    private static List<String> write(Site site, String topic, int partition, String name) {
        List<String> values = List.of(name + "-1", name + "-2", name + "-3");
        try (KafkaProducer<String, String> producer = site.transactional("writer")) {
            producer.beginTransaction();
            values.forEach(value -> Site.get(producer.send(new ProducerRecord<>(topic, partition, value, value))));
            producer.commitTransaction();
            producer.beginTransaction();
            Site.get(producer.send(new ProducerRecord<>(topic, partition, name, "aborted")));
            producer.abortTransaction();
        }
        site.awaitStable(topic, partition);
        return values;
    }

    /** To a link, a group that has expired looks the same. */
    private static void deleteGroup(Site source, String group, LinkedNode jofka) {
        Site.get(source.admin.deleteConsumerGroups(List.of(group)).all());
        awaitRounds(source, jofka);
        assertThat(errors(jofka), is("[]"));
    }

    /** Waits until a whole round of the link has begun and ended, and the orders are copied. */
    private static void awaitRounds(Site source, LinkedNode jofka) {
        for (int round = 0; round < 3; round++) {
            source.produce("ticks", "tick");
            long end = source.offset("ticks", OffsetSpec.latest());
            source.commit("clock", "ticks", end);
            Await.until(
                    Site.DEADLINE,
                    () -> "the link has copied an offset: " + errors(jofka),
                    () -> jofka.site
                            .committed("clock", "ticks")
                            .filter(copied -> copied.offset() == end)
                            .isPresent());
        }
        jofka.awaitCopied("old", "orders");
    }

    private static String errors(LinkedNode jofka) {
        return jofka.node
                .api()
                .get("/links/old")
                .orFail()
                .json()
                .required("findings")
                .valueStream()
                .filter(one -> one.path("severity").asText().equals("error"))
                .toList()
                .toString();
    }

    private static List<String> values(Site site, String topic) {
        return sorted(site.records(topic).stream().map(ConsumerRecord::value).toList());
    }

    private static List<String> sorted(List<String> values) {
        return values.stream().sorted().toList();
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
