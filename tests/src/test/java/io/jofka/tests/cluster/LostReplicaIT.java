package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.cli.EmbeddedCli;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The only complete replica of a partition loses its disk. */
@Tag("cluster")
@Tag("extended")
class LostReplicaIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    @Test
    void theGroupGetsEveryNewRecord(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.embedded("lost-replica", 3)) {
            cluster.awaitOnline();
            cluster.createTopicOn("scratch", List.of(3), Map.of());
            Rest api = cluster.node(1).api();
            EmbeddedCli cli = new EmbeddedCli(cluster.node(1).rest(), folder);
            String consume = "consume scratch --group g --end --format value";
            cli.feed("a\nb\n", "produce scratch").ok();
            assertThat(cli.run(consume).ok(), is("a\nb\n"));

            cluster.node(3).stop();
            assertThat(
                    cli.run("group describe g").ok(), containsString("an unknown number in 1 unavailable partition"));
            Await.until(
                    DEADLINE,
                    "no leader",
                    () -> !api.get("/topics/scratch/partitions/0").json().has("leader"));
            Rest.Answer joined = Await.served(
                    "a first subscription",
                    () -> api.put(
                            "/groups/late/members/m", "{\"topics\":[\"scratch\"],\"autoOffsetReset\":\"latest\"}"));
            assertThat(joined.text(), containsString("Partition 0 of topic 'scratch' has no leader."));
            Await.served("its end", () -> api.delete("/groups/late/members/m"));
            cluster.wipe(3);
            cluster.start(3);
            cluster.awaitOnline();
            Await.until(
                    DEADLINE,
                    "node 3 tells the end of its log",
                    () -> api.post("/topics/scratch/partitions/0/elect-leader?dryRun=true", "{\"acceptLoss\":true}")
                            .text()
                            .contains("logEndOffset"));
            cli.run("node elect --accept-loss").ok();
            cli.feed("c\nd\ne\n", "produce scratch").ok();

            assertThat(
                    Await.served("the lag", () -> api.get("/groups/g/lag"))
                            .json()
                            .path("lagRecords")
                            .asLong(),
                    is(3L));
            assertThat(cli.run(consume).ok(), is("c\nd\ne\n"));
            assertThat(
                    cli.run("consume scratch --group late --from latest --end --format value")
                            .ok(),
                    is("c\nd\ne\n"));
        }
    }

    @Test
    void aGroupThatStartsDuringAnOutageGetsTheLaterRecordsWhateverTheirTimestamps(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.embedded("late-group", 3)) {
            cluster.awaitOnline();
            cluster.createTopicOn("orders", List.of(3), Map.of());
            Rest api = cluster.node(1).api();
            EmbeddedCli cli = new EmbeddedCli(cluster.node(1).rest(), folder);
            cli.feed("before\n", "produce orders").ok();
            cluster.node(3).stop();
            Await.until(
                    DEADLINE,
                    "no leader",
                    () -> !api.get("/topics/orders/partitions/0").json().has("leader"));
            Await.served(
                    "a first subscription",
                    () -> api.put(
                            "/groups/late/members/m", "{\"topics\":[\"orders\"],\"autoOffsetReset\":\"latest\"}"));
            Await.served("its end", () -> api.delete("/groups/late/members/m"));
            cluster.start(3);
            cluster.awaitOnline();
            byte[] backDated = ("{\"records\":[{\"value\":\"after\",\"timestampMs\":"
                            + (System.currentTimeMillis() - 3_600_000) + "}]}")
                    .getBytes(StandardCharsets.UTF_8);
            Await.served(
                    "a later record",
                    () -> api.post(
                            "/topics/orders/records",
                            backDated,
                            Map.of("Content-Type", "application/json", "Idempotency-Key", "after")));
            assertThat(
                    cli.run("consume orders --group late --from latest --end --format value")
                            .ok(),
                    is("after\n"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionWhoseEndIsLostNeitherBlocksReadersNorShowsInPart(boolean isDecided, @TempDir Path folder) {
        try (TestCluster cluster = TestCluster.embedded("lost-marker", 3)) {
            cluster.awaitOnline();
            cluster.createTopicOn("ledger", List.of(3, 2), Map.of("min.insync.replicas", "1"));
            cluster.awaitInSync("ledger", 2);
            try (JofkaClient client = JofkaClient.connect(cluster.node(1).rest().toString());
                    var transactions = client.transactions("writer")) {
                var transaction = transactions.begin();
                transaction.send("ledger", "k", "debit");
                Await.until(
                        DEADLINE,
                        "both replicas have it",
                        () -> Objects.equals(
                                client.admin().topics().partition("ledger", 0).highWatermark(), 1L));
                cluster.node(2).stop();
                CompletableFuture<Boolean> stored = new CompletableFuture<>();
                transaction.send(
                        new ProducerRecord<>("ledger", "k", "credit"),
                        (_, failure) -> stored.complete(failure == null));
                assertThat(stored.join(), is(true));
                if (isDecided) {
                    transaction.commit();
                }
                cluster.node(3).stop();
                cluster.start(2);
                Await.until(
                        DEADLINE,
                        "the coordinator is back",
                        () -> client.admin().topics().get("__transaction_state").offlinePartitions() == 0);
                Rest api = cluster.node(1).api();
                String elect = "/topics/ledger/partitions/0/elect-leader";
                Await.until(
                        DEADLINE,
                        "node 2 tells the end of its log",
                        () -> api.post(elect + "?dryRun=true", "{\"acceptLoss\":true}")
                                        .json()
                                        .at("/candidates/0/logEndOffset")
                                        .asLong()
                                == 1);
                assertThat(
                        "the debit is lost too",
                        api.post(elect, "{\"acceptLoss\":true}")
                                .orFail()
                                .json()
                                .required("lostFromOffset")
                                .asLong(),
                        is(0L));
                if (!isDecided) {
                    assertThrows(ProblemException.class, transaction::commit);
                }
            }
            EmbeddedCli cli = new EmbeddedCli(cluster.node(1).rest(), folder);
            cli.feed("later\n", "produce ledger").ok();

            assertThat(cli.run("consume ledger --end --format value").ok(), is("later\n"));
        }
    }

    @Test
    void aCopyingLoopOutlastsAPartitionWithoutALeader(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.embedded("long-outage", 3)) {
            cluster.awaitOnline();
            cluster.createTopicOn("in", List.of(1), Map.of());
            cluster.createTopicOn("out", List.of(3), Map.of());
            EmbeddedCli cli = new EmbeddedCli(cluster.node(1).rest(), folder);
            cli.feed("a\n", "produce in").ok();
            try (JofkaClient client = JofkaClient.connect(cluster.node(1).rest().toString());
                    var transactions = client.transactions(
                            "copier",
                            new ProducerConfig().deliveryTimeout(Duration.ofSeconds(1)),
                            Serde.text(),
                            Serde.text());
                    var consumer = client.consumer(
                            new ConsumerConfig("copiers").autoCommit(false), Serde.text(), Serde.text())) {
                consumer.subscribe("in");
                BooleanSupplier copy = () -> {
                    var records = consumer.poll(DEADLINE);
                    assertThat(records, hasSize(1));
                    return transactions.run(
                            consumer,
                            transaction ->
                                    transaction.send("out", records.getFirst().value()));
                };
                cluster.node(3).stop();
                assertThat(copy.getAsBoolean(), is(false));
                cluster.start(3);
                Await.until(DEADLINE, "the copy", copy);
            }

            assertThat(cli.run("consume out --max 1 --format value").ok(), is("a\n"));
        }
    }
}
