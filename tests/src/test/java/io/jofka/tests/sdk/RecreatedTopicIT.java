package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers whose topic is replaced by one that already has more records than they have read. */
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
}
