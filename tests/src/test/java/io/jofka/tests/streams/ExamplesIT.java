package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.examples.streams.ClicksPerMinute;
import io.jofka.examples.streams.UniquePayments;
import io.jofka.examples.streams.Visits;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The examples with time, as programs. Their records are from the past, so that no test waits for a window to end. */
@Tag("extended")
class ExamplesIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Test
    void theExamplesDoWhatTheySay() throws InterruptedException {
        Path scratch = Folders.temporary("stream-examples");
        Instant begin = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(3));
        try (TestNode node = TestNode.start("stream-examples");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            for (String topic :
                    List.of("clicks", "page-minutes", "payments", "unique-payments", "opened-pages", "visits")) {
                client.admin().topics().create(topic, 2);
            }
            for (int second : new int[] {0, 59, 60, 30, 61}) {
                producer.send(new ProducerRecord<>("clicks", 0, begin.plusSeconds(second), null, "home", List.of()))
                        .join();
            }
            for (int minute : new int[] {0, 20, 60}) {
                producer.send(new ProducerRecord<String, String>("opened-pages", "eve", "page" + minute)
                                .at(begin.plus(Duration.ofMinutes(minute))))
                        .join();
            }
            for (String payment : List.of("p1,5", "p2,6", "p1,5")) {
                producer.send("payments", "account", payment).join();
            }
            try (ExampleProcess clicks = new ExampleProcess("ClicksPerMinute", node, scratch);
                    ExampleProcess payments = new ExampleProcess("UniquePayments", node, scratch);
                    ExampleProcess visits = new ExampleProcess("Visits", node, scratch)) {
                await(
                        client,
                        ClicksPerMinute.MINUTES,
                        "page-minutes",
                        clicks,
                        Map.of("home", begin.plusSeconds(60) + " 2"));
                await(client, UniquePayments.ONCE, "unique-payments", payments, Map.of("account", "p2,6"));
                await(
                        client,
                        Visits.VISITS,
                        "visits",
                        visits,
                        Map.of("eve", begin.plus(Duration.ofMinutes(60)) + " page60"));
                assertThat(List.of(clicks.stop(), payments.stop(), visits.stop()), is(List.of(143, 143, 143)));
            }
        } finally {
            Folders.delete(scratch);
        }
    }

    private static void await(
            JofkaClient client,
            Topic<String, String> topic,
            String name,
            ExampleProcess program,
            Map<String, String> expected) {
        try (Latest<String, String> latest = new Latest<>(client, topic, name)) {
            Await.until(
                    DEADLINE,
                    () -> name + " has " + latest.read() + "; " + program.printed(),
                    () -> latest.read().equals(expected));
        }
    }
}
