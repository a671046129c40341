package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.Killable;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One history: a drill, the loss of all data folders, a restore, the loss of its source, and a second restore. */
@Tag("cluster")
@Tag("extended")
class LostClusterIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final TopicPartition PLAIN = new TopicPartition("orders", 0);
    private static final TopicPartition IN_TRANSACTIONS = new TopicPartition("orders", 1);
    private static final List<String> ORDERS = List.of("1=b", "2=c", "3=d", "4=local");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private final AtomicInteger pushes = new AtomicInteger();

    @Test
    void aClusterComesBackFromItsStore() throws Exception {
        Files.createDirectory(folder.resolve("store"));
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            pushes.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        try (TestCluster cluster = Killable.cluster("lost", 3, options -> withStore(options.withLongSessions()))) {
            String first = generation(cluster.node(1));
            writeRecords(cluster);
            writeTheRest(cluster.node(1), webhook.getAddress().getPort());
            List<String> metadata = metadata(cluster.node(1).api());
            String secured = rehearse(cluster.node(1));

            cluster.killAll();
            cluster.ids().forEach(cluster::wipe);
            List<Path> objects = files(first);
            cluster.startAll();
            cluster.awaitOnline();
            assertThat(
                    restore(cluster.node(2), "--generation " + secured).err(),
                    containsString("jofka.security.mode=enforce"));
            restoreWithAnInterruption(cluster.node(2), first);
            assertThat(metadata(cluster.node(3).api()), is(metadata));
            cluster.awaitInSync("orders", 3);
            assertRecords(cluster.node(3));
            String second = generation(cluster.node(1));
            run(cluster.node(1), "jofka tier adopt && jofka backup").orFail();
            cluster.killAll();
            assertThat(files(first), is(objects));
            Folders.delete(folder.resolve("store").resolve(first));
            try (TestNode node = TestNode.start(withStore(NodeOptions.fresh("lost-again")))) {
                restore(node, "--generation " + second).orFail();
                assertThat(metadata(node.api()), is(metadata));
                assertRecords(node);
                goOn(node);
            }
        } finally {
            webhook.stop(0);
        }
    }

    private NodeOptions withStore(NodeOptions options) {
        return options.withProperty("jofka.tier.url", url())
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.tier.delete-delay", "200ms")
                .withProperty("jofka.backup.interval", "0s")
                .withProperty("jofka.groups.partitions", "2")
                .withProperty("jofka.queues.partitions", "1")
                .withProperty("jofka.push.allow", "http://127.0.0.1:*/")
                .withProperty("jofka.push.networks", "127.0.0.1/32");
    }

    /** The uploads end inside an aborted and a committed transaction, because a third one is still open. */
    private static void writeRecords(TestCluster cluster) throws Exception {
        TestNode node = cluster.node(1);
        cluster.createTopic("orders", 2, 3, Map.of("remote.storage.enable", "true", "min.insync.replicas", "2"));
        cluster.createTopic("mails", 1, 3, Map.of("retention.ms", "86400000"));
        Stream.of("a", "b", "c", "d").forEach(value -> produce(node, "orders", value));
        post(node, "/topics/orders/partitions/0/truncate", "{'beforeOffset':1}");
        try (var aborted = begin(node, "aborted");
                var committed = begin(node, "committed");
                var late = begin(node, "late")) {
            aborted.abortTransaction();
            committed.commitTransaction();
            Await.until(DEADLINE, "the uploads", () -> remoteEnd(node, 0) == 4 && remoteEnd(node, 1) == 2);
            node.api()
                    .patch("/topics/orders/configs", json("{'configs':{'remote.log.copy.disable':'true'}}"))
                    .orFail();
            cluster.awaitSameMetadata();
            late.commitTransaction();
        }
        produce(node, "orders", "local");
        produce(node, "mails", "local");
    }

    private void writeTheRest(TestNode node, int webhookPort) throws IOException {
        Files.writeString(folder.resolve("schema"), "\"string\"");
        put(node, "/balance/pins/orders", "");
        put(node, "/users/ann", "{'password':'ann-secret'}");
        put(node, "/users/admin", "{'password':'old-secret'}");
        run(node, """
                set -e
                jofka acl allow ann read topic orders
                jofka acl allow ann alter cluster
                jofka quota set --for-user ann producer_byte_rate=1000000
                jofka config set --all-nodes num.partitions=7
                jofka schema register notes-value schema
                jofka group reset billing --topic orders --to 2
                jofka group reset ahead --topic orders --to 5
                """).orFail();
        put(node, "/queues/jobs", "{'topics':['orders'],'configs':{'share.delivery.count.limit':3}}");
        post(
                node,
                "/queues/jobs/reset",
                "{'offsets':[{'topic':'orders','partition':0,'offset':3},{'topic':'orders','partition':1,'offset':6}]}");
        put(node, "/queues/mailer", "{'topics':['mails']}");
        put(node, "/queues/mailer/push", "{'url':'http://127.0.0.1:" + webhookPort + "/'}");
        Await.until(DEADLINE, "the push", () -> pushes.get() > 0);
    }

    /** Returns the generation of the copy. */
    private String rehearse(TestNode running) throws IOException {
        Path users = Files.writeString(
                folder.resolve("users"), "admin:admin-secret\nann:revoked-secret\ngone:gone-secret\n");
        try (TestNode node = TestNode.start(withStore(NodeOptions.fresh("rehearsal"))
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()))) {
            String admin = "JOFKA_USER=admin JOFKA_PASSWORD=admin-secret jofka ";
            String ann = admin.replace("admin", "ann");
            run(running, "jofka backup").orFail();
            assertThat(
                    run(node, admin + "restore " + url()).orFail(),
                    allOf(
                            containsString("User admin keeps the password"),
                            containsString("User gone is deleted"),
                            containsString("User:admin is now a super user"),
                            containsString("The pins of topic orders"),
                            containsString("Topic orders had 3 replicas"),
                            containsString("Queue mailer has a webhook, and is paused")));
            assertThat(run(node, ann + "consume orders --end").orFail(), containsString("committed"));
            assertThat(run(node, ann + "restore --dry-run " + url()).err(), containsString("Only a super user"));
            assertThat(run(node, ann + "tier adopt").err(), containsString("Only a super user"));
            assertThat(run(node, admin + "user list").orFail(), not(containsString("gone")));
            node.awaitLog("restoreCluster");
            run(node, admin + "topic delete orders && " + admin + "backup").orFail();
            assertThat(run(node, admin + "restore " + url()).err(), containsString("was restored before"));
            return get(running, "/tier/generations").findValuesAsText("id").stream()
                    .filter(id -> !id.equals(generation(running)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void restoreWithAnInterruption(TestNode node, String generation) throws IOException {
        String chosen = "--generation " + generation;
        assertThat(restore(node, "").err(), allOf(containsString("Choose one"), containsString(generation)));
        assertThat(restore(node, chosen + " --dry-run").orFail(), containsString("was restored from this one"));
        assertThat(node.api().get("/topics/orders").status(), is(404));

        put(node, "/groups/billing/members/early", "{'topics':['orders']}");
        assertThat(restore(node, chosen).err(), containsString("Group billing has members"));
        node.api().delete("/groups/billing/members/early").orFail();
        put(node, "/users/setup", "{'password':'setup-secret'}");
        Path chunk = files(generation + "/chunks").getFirst();
        byte[] intact = Files.readAllBytes(chunk);
        Files.write(chunk, new byte[intact.length]);
        assertThat(
                restore(node, chosen).err(),
                allOf(containsString("The restore is unfinished"), containsString("User setup is deleted")));
        assertThat(get(node, "/tier").toString(), containsString("no backups are made"));
        assertThat(node.api().post("/tier/adopt", "").status(), is(412));
        assertThat(
                node.api()
                        .post("/topics/mails/records?timeoutMs=2000", json("{'records':[{'value':'early'}]}"))
                        .text(),
                containsString("is being restored"));
        assertThat(
                node.api()
                        .put("/groups/billing/members/early", json("{'topics':['orders']}"))
                        .text(),
                containsString("are being restored"));
        Files.write(chunk, intact);
        restore(node, "").orFail();
        assertThat(get(node, "/topics/mails/records?from=earliest").findValuesAsText("value"), contains("local"));
        assertThat(restore(node, chosen).orFail(), containsString("nothing has changed"));
    }

    private static void assertRecords(TestNode node) {
        assertThat(read(node, "", PLAIN, "read_committed"), is(ORDERS));
        assertThat(read(node, "", IN_TRANSACTIONS, "read_uncommitted"), contains("0=aborted", "1=committed", "2=late"));
        assertThat(read(node, "", IN_TRANSACTIONS, "read_committed"), contains("1=committed", "2=late"));
        assertThat(read(node, "billing", PLAIN, "read_committed"), contains("2=c", "3=d", "4=local"));
    }

    private void goOn(TestNode node) throws Exception {
        assertThat(post(node, "/queues/jobs/receive", "{'waitMs':20000}").findValuesAsText("value"), contains("d"));
        node.api()
                .patch("/topics/orders/configs", json("{'configs':{'remote.log.copy.disable':'false'}}"))
                .orFail();
        produce(node, "orders", "new");
        try (var producer = begin(node, "late")) {
            producer.commitTransaction();
        }
        // the gaps of the drill and of both restores
        long gaps = 3_000_000_000L;
        Await.until(DEADLINE, "new uploads", () -> remoteEnd(node, 0) == gaps + 6 && remoteEnd(node, 1) == gaps + 8);
        assertThat(read(node, "ahead", PLAIN, "read_committed"), contains((gaps + 5) + "=new"));
        assertThat(
                read(node, "", IN_TRANSACTIONS, "read_committed"),
                contains("1=committed", "2=late", (gaps + 6) + "=late"));
        assertThat(get(node, "/topics/orders/partitions/1").get("leaderEpoch").asInt(), greaterThanOrEqualTo(20_000));
        assertThat(
                get(node, "/topics/orders/partitions/1/producers")
                        .findValues("producerId")
                        .getLast()
                        .asLong(),
                greaterThan(2_000_000_000L));

        pushes.set(0);
        produce(node, "mails", "new");
        assertThat(get(node, "/queues/mailer").get("paused").asBoolean(), is(true));
        run(node, "jofka queue resume mailer").orFail();
        Await.until(DEADLINE, "the push", () -> pushes.get() > 0);
    }

    private static List<String> metadata(Rest api) {
        List<String> all = new ArrayList<>();
        for (String path : List.of(
                "/users/ann",
                "/acls",
                "/quotas",
                "//subjects/notes-value/versions/1",
                "/topics/orders/configs",
                "/topics/mails/configs")) {
            all.add(api.get(path).orFail().text());
        }
        all.add(api.get("/queues/jobs").json().get("configs").toString());
        all.add(api.post("/topics?dryRun=true", json("{'name':'other'}"))
                .orFail()
                .json()
                .get("partitions")
                .toString());
        return all;
    }

    private static KafkaProducer<String, String> begin(TestNode node, String name) throws Exception {
        var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.kafka(), "transactional.id", name),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", IN_TRANSACTIONS.partition(), null, name))
                .get();
        return producer;
    }

    /** From the offset of the group, or from the start. */
    private static List<String> read(TestNode node, String group, TopicPartition partition, String isolation) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                node.kafka(),
                "group.id",
                group.isEmpty() ? "new" : group,
                "auto.offset.reset",
                group.isEmpty() ? "earliest" : "none",
                "enable.auto.commit",
                false,
                "isolation.level",
                isolation,
                "fetch.max.wait.ms",
                20);
        List<String> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            Await.until(DEADLINE, "the end of " + partition, () -> {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(one ->
                                records.add(one.offset() + "=" + one.value().replace("\"", "")));
                return consumer.position(partition) >= end;
            });
        }
        return records;
    }

    private static long remoteEnd(TestNode node, int partition) {
        return get(node, "/topics/orders/partitions/" + partition)
                .findPath("remoteEndOffset")
                .asLong();
    }

    private static void produce(TestNode node, String topic, String value) {
        post(node, "/topics/" + topic + "/records", "{'records':[{'partition':0,'value':'" + value + "'}]}");
    }

    private static String generation(TestNode node) {
        return get(node, "/tier").get("generation").asText();
    }

    /** Unlike {@link Files#walk}, this tolerates files that are deleted meanwhile. */
    private List<Path> files(String key) {
        Path path = folder.resolve("store").resolve(key);
        String[] names = path.toFile().list();
        return names == null
                ? Stream.of(path).filter(Files::isRegularFile).toList()
                : Stream.of(names)
                        .sorted()
                        .flatMap(name -> files(key + "/" + name).stream())
                        .toList();
    }

    private String url() {
        return "file:" + folder.resolve("store");
    }

    private Commands.Result restore(TestNode node, String options) {
        return run(node, "jofka restore " + url() + " " + options);
    }

    private Commands.Result run(TestNode node, String line) {
        return new Shell(node, folder).run(line);
    }

    private static JsonNode get(TestNode node, String path) {
        return node.api().get(path).orFail().json();
    }

    private static JsonNode post(TestNode node, String path, String body) {
        return node.api().post(path, json(body)).orFail().json();
    }

    private static void put(TestNode node, String path, String body) {
        node.api().put(path, json(body)).orFail();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
