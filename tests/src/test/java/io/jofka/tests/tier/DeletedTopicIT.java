package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs go on with their keys, offsets and producer ids after a topic is restored. */
class DeletedTopicIT {
    private static long send(TestNode node, String key) {
        return post(node, key).orFail().json().at("/results/0/offset").asLong();
    }

    private static Rest.Answer post(TestNode node, String key) {
        return node.api()
                .send(
                        "POST",
                        "/topics/orders/records",
                        BodyPublishers.ofString("{\"records\":[{\"key\":\"" + key + "\",\"value\":1}]}"),
                        Map.of("Content-Type", "application/json", "Idempotency-Key", key));
    }

    @ParameterizedTest
    @CsvSource({"backup, file:DIR/store", "backup DIR/saved, DIR/saved"})
    void aRepeatedRequestIsStoredOnceAndNoOffsetOrProducerIdIsUsedAgain(
            String backup, String source, @TempDir Path folder) throws IOException {
        String store = "file:" + Files.createDirectory(folder.resolve("store"));
        try (TestNode node = TestNode.start(NodeOptions.fresh("deleted")
                        .withProperty("jofka.tier.url", store)
                        .withProperty("jofka.backup.interval", "0s"));
                TestNode other = TestNode.start(NodeOptions.fresh("used").withProperty("jofka.restore.url", store))) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            String restore = "restore " + source + " --topic orders";
            cli.run("topic create orders -p 1").ok();
            assertThat(send(node, "saved"), is(0L));
            cli.run(backup).ok();
            assertThat(send(node, "lost"), is(1L));
            for (long next : List.of(1_000_000_001L, 2_000_000_001L)) {
                List.of("topic delete orders", restore)
                        .forEach(line -> cli.run(line).ok());
                assertThat(
                        List.of(send(node, "saved"), send(node, "lost"), send(node, "lost")), contains(0L, next, next));
            }

            other.api().createTopic("orders", 1, Map.of());
            assertThat(send(other, "trial"), is(0L));
            other.api().delete("/topics/orders").orFail();
            new EmbeddedCli(other.rest(), folder).run(restore).ok();
            assertThat(send(other, "saved"), is(0L));
            assertThat(send(other, "lost"), is(1_000_000_001L));
            new EmbeddedCli(other.rest(), folder)
                    .run("backup DIR/back --topic orders")
                    .ok();
            List.of("topic delete orders", "restore DIR/back")
                    .forEach(line -> cli.run(line).ok());
            assertThat(
                    "back in the first cluster",
                    List.of(send(node, "saved"), send(node, "lost")),
                    contains(0L, 1_000_000_001L));
            assertThat(
                    other.api().post("/producers", "").json().path("producerId").asLong(), greaterThan(1_000_000_000L));
        }
    }

    @Test
    void aTopicThatAClientHasCreatedAgainGetsItsConfigurationsBack(@TempDir Path folder) {
        try (TestNode node = TestNode.start("created-again")) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            List.of(
                            "topic create stock -c cleanup.policy=compact",
                            "backup DIR/saved",
                            "topic delete stock",
                            "topic create stock",
                            "restore DIR/saved")
                    .forEach(line -> cli.run(line).ok());
            assertThat(
                    node.api().get("/topics/stock").json().path("configs").toString(),
                    is("{\"cleanup.policy\":\"compact\"}"));
        }
    }

    private static Rest.Answer pay(TestNode node, String key) {
        return node.api()
                .send(
                        "POST",
                        "/transactions",
                        BodyPublishers.ofString(
                                "{\"records\":[{\"topic\":\"debit\",\"value\":1},{\"topic\":\"credit\",\"value\":1}]}"),
                        Map.of("Content-Type", "application/json", "Idempotency-Key", key));
    }

    @ParameterizedTest
    @CsvSource({"backup, file:DIR/store", "backup DIR/saved, DIR/saved"})
    void aTransactionThatIsRetriedDuringARestoreIsStoredOnce(String backup, String source, @TempDir Path folder)
            throws IOException {
        try (TestNode node = TestNode.start(NodeOptions.fresh("payments")
                .withProperty("jofka.tier.url", "file:" + Files.createDirectory(folder.resolve("store")))
                .withProperty("jofka.backup.interval", "0s"))) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            List.of("debit", "credit").forEach(topic -> node.api().createTopic(topic, 1, Map.of()));
            String first = pay(node, "saved").orFail().text();
            cli.run(backup).ok();
            pay(node, "lost").orFail();
            for (String topic : List.of("debit", "credit")) {
                cli.run("topic delete " + topic).ok();
                var restore = CompletableFuture.supplyAsync(
                        () -> cli.run("restore " + source + " --topic " + topic).ok());
                while (!restore.isDone()) {
                    Rest.Answer answer = pay(node, "saved");
                    assertThat(
                            answer.text(),
                            answer.text().equals(first) || answer.status() == 404 || answer.status() == 503,
                            is(true));
                }
                assertThat(restore.join(), startsWith("Restored"));
                assertThat(pay(node, "saved").text(), is(first));
                assertThat(
                        "once both topics have lost it",
                        pay(node, "lost").status(),
                        is(topic.equals("debit") ? 409 : 200));
            }
            assertThat(
                    node.api()
                            .get("/topics/credit/records?from=earliest")
                            .json()
                            .path("records")
                            .size(),
                    is(2));
        }
    }

    @Test
    void eachTopicOfATransactionKnowsItsKeyAfterAnyRestoresOfTheOther(@TempDir Path folder) {
        try (TestNode node = TestNode.start("restored-twice")) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            Consumer<String> run = lines -> Stream.of(lines.split(",", -1))
                    .forEach(line -> cli.run(line).ok());
            run.accept(
                    "topic create debit -p 1,topic create credit -p 1,backup DIR/old,topic delete debit,restore DIR/old --topic debit");
            String first = pay(node, "between").orFail().text();
            run.accept("backup DIR/new,topic delete debit,restore DIR/new --topic debit");
            assertThat(pay(node, "between").text(), is(first));
            run.accept("topic delete debit,restore DIR/old --topic debit");
            assertThat(pay(node, "between").text(), containsString("not complete at the backup of debit."));
        }
    }

    @Test
    void aProvisionedTopicKnowsTheKeysAsSoonAsItHasTheRecords(@TempDir Path folder) {
        try (TestNode node = TestNode.start("provisioned")) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            cli.run("topic create orders -p 1").ok();
            assertThat(send(node, "saved"), is(0L));
            List.of("backup DIR/saved", "topic delete orders", "topic create orders -p 1 -c retention.ms=-1")
                    .forEach(line -> cli.run(line).ok());
            var restore = CompletableFuture.supplyAsync(
                    () -> cli.run("restore DIR/saved").ok());
            while (!restore.isDone()) {
                if (node.api()
                        .get("/topics/orders/records?from=earliest")
                        .text()
                        .contains("saved")) {
                    assertThat(
                            post(node, "saved").text(),
                            anyOf(containsString("is being restored"), containsString("\"offset\":0")));
                }
            }
            assertThat(restore.join(), startsWith("Restored"));
            assertThat(send(node, "saved"), is(0L));
        }
    }
}
