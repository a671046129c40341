package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.api.model.Acl;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.S3Server;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three secured nodes back up to MinIO while {@link Applications} run and nodes are killed. From each backup, they continue on a new cluster. */
@Tag("cluster")
@Tag("extended")
class ApplicationRestoreIT {
    private static final Duration DEADLINE = Duration.ofMinutes(4);
    private static final int ROUNDS = Integer.getInteger("rounds", 1);
    private static final int JOBS_AT_ONCE = 50;

    private final Path folder;
    private final Path input;

    /** By the time of each backup: the number of jobs that were done, dead or delayed before it. */
    private final Map<Instant, Long> backups = new TreeMap<>();

    private long jobs;

    ApplicationRestoreIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.input = Files.createFile(folder.resolve("input"));
        Files.writeString(folder.resolve("all-users"), "admin:admin-secret\napp:app-secret\n");
        Files.writeString(folder.resolve("only-admin"), "admin:admin-secret\n");
    }

    private NodeOptions secured(NodeOptions options, String users) {
        return options.withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty(
                        "jofka.security.bootstrap-file", folder.resolve(users).toString())
                .withProperty("jofka.backup.interval", "0s")
                .withProperty("jofka.tier.interval", "2s")
                .withProperty("jofka.groups.partitions", "3");
    }

    @Test
    void countsStayExactAndNoFinishedJobRunsAgain() throws IOException {
        assumeTrue(
                Commands.find("minio").isPresent() && io.jofka.tests.tools.KafkaProgram.isThere(),
                "minio or Kafka's programs are not installed");
        try (S3Server store = S3Server.minio()) {
            try (TestCluster cluster = TestCluster.start(
                            "applications",
                            3,
                            options -> secured(store.configure(options.withLongSessions()), "all-users"));
                    JofkaClient admin = Applications.client(cluster.rest(), "admin")) {
                prepare(admin);
                takeBackups(cluster, admin);
            }
            // no backup has this line, so all applications must run again
            Files.writeString(input, "last\n", StandardOpenOption.APPEND);
            for (Map.Entry<Instant, Long> backup : backups.entrySet()) {
                try (NodeProcess node = NodeProcess.start(
                                secured(store.asSource(NodeOptions.fresh("applications-restored")), "only-admin"));
                        JofkaClient admin = Applications.client(List.of(node.rest()), "admin")) {
                    admin.admin()
                            .backups()
                            .restore(new BackupRestoreSpec(
                                    new BackupChoice(
                                            store.url(), null, backup.getKey().toString()),
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    null));
                    try (Applications again = new Applications(
                            List.of(node.rest()), node.kafka(), folder.resolve("after-" + backup.getValue()))) {
                        assertCounts(again);
                        assertJobs(again, backup.getValue());
                    }
                }
            }
            assertThat(store.deniedWrites(), is(0L));
        }
    }

    private static void prepare(JofkaClient admin) {
        Await.until(
                DEADLINE,
                "three brokers",
                () -> admin.admin().nodes().list().items().stream()
                                .filter(node -> !node.fenced())
                                .count()
                        == 3);
        admin.admin()
                .acls()
                .create(Stream.of("topic", "group", "transactionalId")
                        .map(type -> new Acl("User:app", null, type, "*", "literal", "all", null))
                        .toList());
        admin.admin().topics().create(new TopicSpec("lines", 1, 3, null, Map.of("remote.storage.enable", "true")));
        List.of("counts", "totals", "jobs")
                .forEach(topic -> admin.admin().topics().create(topic, 1));
        admin.admin().queues().set("mailer", "jobs");
    }

    private void takeBackups(TestCluster cluster, JofkaClient admin) throws IOException {
        try (Applications running = new Applications(cluster.rest(), cluster.bootstrap(), folder.resolve("before"));
                Producer<String, Long> producer = admin.producer(Serde.text(), Serde.int64());
                Background load = new Background()) {
            running.connect.connector(
                    "source",
                    Map.of(
                            "connector.class",
                            "FileStreamSource",
                            "file",
                            input,
                            "topic",
                            "lines",
                            "exactly.once.support",
                            "required"));
            load.start("lines", () -> {
                for (int line = 0; load.running(); line++) {
                    Files.writeString(input, "a" + line % 7 + " b" + line % 11 + "\n", StandardOpenOption.APPEND);
                }
            });
            load.slowWhile(() -> IntStream.range(0, ROUNDS).forEach(round -> {
                sendJobs(producer);
                awaitIdleQueue(admin, jobs);
                List.of("counts", "totals").forEach(topic -> {
                    long before = end(admin, topic);
                    load.await(
                            DEADLINE,
                            () -> "more " + topic + " from " + running,
                            () -> end(admin, topic) > before + 10);
                });
                long finished = jobs;
                int victim = round % 3 + 1;
                Rest api = cluster.node(victim % 3 + 1).api();
                var backup = CompletableFuture.supplyAsync(() -> backUp(api), Thread::startVirtualThread);
                cluster.process(victim).kill();
                sendJobs(producer);
                cluster.start(victim);
                backups.put(backup.join(), finished);
                Await.until(
                        DEADLINE,
                        "all replicas are in sync",
                        () -> admin.admin().topics().list().stream()
                                .allMatch(topic -> topic.underReplicatedPartitions() == 0));
            }));
            load.finish();
        }
    }

    private static Instant backUp(Rest api) {
        Map<String, String> login = Map.of(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("admin:admin-secret".getBytes(StandardCharsets.UTF_8)));
        return Instant.parse(Await.served("a backup", () -> api.post("/backups", new byte[0], login))
                .json()
                .path("createdAt")
                .asText());
    }

    private static boolean isDelayed(long job) {
        return job % 10 == 0;
    }

    private void sendJobs(Producer<String, Long> producer) {
        LongStream.range(jobs, jobs + JOBS_AT_ONCE)
                .mapToObj(job -> {
                    var record = new ProducerRecord<String, Long>("jobs", null, job);
                    return producer.send(
                            isDelayed(job) ? record.deliverAt(Instant.now().plus(Duration.ofDays(1))) : record);
                })
                .toList()
                .forEach(CompletableFuture::join);
        jobs += JOBS_AT_ONCE;
    }

    private static long end(JofkaClient client, String topic) {
        return Objects.requireNonNullElse(
                client.admin().topics().partition(topic, 0).lastStableOffset(), 0L);
    }

    private static void awaitIdleQueue(JofkaClient client, long count) {
        List<Long> expected = List.of(
                0L,
                0L,
                LongStream.range(0, count)
                        .filter(ApplicationRestoreIT::isDelayed)
                        .count(),
                LongStream.range(0, count).filter(Applications::isRejected).count());
        Await.until(DEADLINE, () -> expected + " in " + client.admin().queues().get("mailer"), () -> {
            QueueInfo queue = client.admin().queues().get("mailer");
            return List.of(queue.ready(), queue.locked(), queue.delayed(), queue.dead())
                    .equals(expected);
        });
    }

    private void assertCounts(Applications running) throws IOException {
        Map<String, Long> expected = Files.readAllLines(input).stream()
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .collect(Collectors.groupingBy(word -> word, Collectors.counting()));
        for (String topic : List.of("counts", "totals")) {
            try (Latest<String, Long> counts = new Latest<>(running.client, Applications.counts(topic), topic)) {
                Await.until(
                        DEADLINE,
                        () -> topic + " are " + counts.read() + " instead of " + expected + "; " + running,
                        () -> counts.read().equals(expected));
            }
        }
    }

    private static void assertJobs(Applications running, long finished) {
        long saved = Objects.requireNonNull(
                running.client.admin().topics().planDelete("jobs").records());
        assertThat(saved, greaterThanOrEqualTo(finished));
        awaitIdleQueue(running.client, saved);
        try (Producer<String, Long> producer = running.client.producer(Serde.text(), Serde.int64())) {
            producer.send("jobs", Long.MAX_VALUE).join();
        }
        Await.until(DEADLINE, "a new job runs", () -> running.started.contains(Long.MAX_VALUE));
        assertThat(running.started, everyItem(greaterThanOrEqualTo(finished)));
    }
}
