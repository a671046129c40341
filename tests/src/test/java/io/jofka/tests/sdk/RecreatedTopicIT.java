package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.SchemaSpec;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.RebalanceListener;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers whose topic is deleted, created again or grown. */
class RecreatedTopicIT {
    private final TestNode node = TestNode.start(NodeOptions.fresh("recreated"));
    private final SdkFixture sdk =
            new SdkFixture(JofkaClient.connect(node.rest().toString()));
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        sdk.close();
        node.close();
    }

    private void replaceTopic() {
        sdk.client.admin().topics().delete("t");
        sdk.client.admin().topics().create("t", 1);
        sdk.send("t", 0, "a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerSkipsNoRecordOfTheNewTopic(boolean hasGroup) {
        sdk.numbers("t", 1, 2);
        Set<TopicPartition> only = Set.of(new TopicPartition("t", 0));
        try (var consumer = sdk.client.consumer(
                new ConsumerConfig("g").from(ConsumerConfig.From.EARLIEST), Serde.text(), Serde.text())) {
            if (hasGroup) {
                consumer.subscribe("t");
            } else {
                consumer.assign(only);
            }
            pollUntil(consumer, "1");
            consumer.pause(only);
            replaceTopic();
            consumer.resume(only);
            pollUntil(consumer, "c");
        }

        assertThat(seen, contains("0", "1", "a", "b", "c"));
    }

    private void pollUntil(Consumer<String, String> consumer, String value) {
        Await.until(SdkFixture.DEADLINE, () -> value + " in " + seen, () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> seen.add(String.valueOf(record.value())));
            return seen.contains(value);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"member", "assigned", "transaction"})
    void noOffsetOfTheEarlierTopicIsCommittedInTheNewOne(String way) {
        sdk.numbers("t", 1, 2);
        Set<TopicPartition> only = Set.of(new TopicPartition("t", 0));
        try (var consumer = sdk.client.consumer(new ConsumerConfig("g").autoCommit(false), Serde.text(), Serde.text());
                var transactions = sdk.client.transactions("copier")) {
            if (way.equals("assigned")) {
                consumer.assign(only);
            } else {
                consumer.subscribe("t");
            }
            pollUntil(consumer, "1");
            consumer.pause(only);
            replaceTopic();
            if (way.equals("transaction")) {
                assertThat(transactions.run(consumer, _ -> {}), is(false));
            } else {
                consumer.commit();
            }
        }

        assertThat(sdk.committed("g"), is(0L));
    }

    @Test
    void recordsThatCanNoLongerBeDecodedDoNotEndTheLoop() {
        sdk.client.admin().schemas().register("t-value", SchemaSpec.avro("\"int\""));
        node.api().createTopic("t", 1, Map.of("schema.value", "full"));
        node.api()
                .post("/topics/t/records", "{\"records\":[{\"value\":0},{\"value\":1}]}")
                .orFail();
        try (var consumer = sdk.client.consumer(new ConsumerConfig().maxRecords(1), Serde.text(), Serde.text())) {
            consumer.assign(Set.of(new TopicPartition("t", 0)));
            pollUntil(consumer, "0");
            sdk.client.admin().topics().delete("t");

            assertThat(consumer.poll(Duration.ZERO), is(empty()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grown", "replaced", "truncated", "matched", "widened"})
    void aGroupStartsAtTheEndOnlyOnce(String change) {
        sdk.numbers("t", 1, 2);
        ConsumerConfig config = new ConsumerConfig("g").from(ConsumerConfig.From.LATEST);
        try (var consumer = sdk.client.consumer(config, Serde.text(), Serde.text())) {
            subscribe(consumer, change, "t.*");
            Await.until(
                    SdkFixture.DEADLINE,
                    "the start is committed",
                    () -> consumer.poll(Duration.ofMillis(100)).isEmpty() && sdk.committed("g") == 2);
        }
        switch (change) {
            case "grown" -> {
                node.api().patch("/topics/t", "{\"partitions\":2}").orFail();
                sdk.send("t", 1, "a", "b", "c");
            }
            case "replaced" -> replaceTopic();
            case "truncated" -> {
                sdk.send("t", 0, "deleted", "a", "b", "c");
                sdk.client.admin().topics().truncate("t", 0, 3);
            }
            default -> {
                sdk.client.admin().topics().create("t2", 1);
                sdk.send("t2", 0, "a", "b", "c");
            }
        }
        try (var consumer = sdk.client.consumer(config, Serde.text(), Serde.text())) {
            subscribe(consumer, change, change.equals("widened") ? "t.*|u.*" : "t.*");
            pollUntil(consumer, "c");
        }

        assertThat(seen, contains("a", "b", "c"));
    }

    private static void subscribe(Consumer<String, String> consumer, String change, String pattern) {
        if (change.matches("matched|widened")) {
            consumer.subscribeMatching(pattern, new RebalanceListener() {});
        } else {
            consumer.subscribe("t");
        }
    }
}
