package io.jofka.testing;

import static org.hamcrest.Matchers.hasSize;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Writes and reads text with the SDK. */
final class Records {
    private Records() {}

    static void write(JofkaClient client, String topic, String value) {
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            producer.send(topic, "key", value).join();
        }
    }

    /** The values of a topic that has so many records, read in a new group. */
    static List<String> read(JofkaClient client, String topic, int count) throws Exception {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer = client.consumer("g" + UUID.randomUUID(), Serde.text(), Serde.text())) {
            consumer.subscribe(topic);
            Await.until(
                    "the records of " + topic,
                    () -> {
                        consumer.poll(Duration.ofSeconds(1))
                                .forEach(record -> values.add(String.valueOf(record.value())));
                        return values;
                    },
                    hasSize(count));
        }
        return values;
    }
}
