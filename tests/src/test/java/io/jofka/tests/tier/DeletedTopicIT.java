package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs go on with their keys, offsets and producer ids after a topic is restored. */
class DeletedTopicIT {
    private static long send(TestNode node, String key) {
        return node.api()
                .send(
                        "POST",
                        "/topics/orders/records",
                        BodyPublishers.ofString("{\"records\":[{\"key\":\"" + key + "\",\"value\":1}]}"),
                        Map.of("Content-Type", "application/json", "Idempotency-Key", key))
                .orFail()
                .json()
                .at("/results/0/offset")
                .asLong();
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
}
