package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.api.model.TopicPatch;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class StreamsResendIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static void limit(JofkaClient client, int bytes) {
        client.admin().topics().update("invoices-app.resent", new TopicPatch(null, Map.of("max.message.bytes", bytes)));
    }

    @Test
    void recordsThatFailedAreHandledAfterARepair() {
        Path scratch = Folders.temporary("resend");
        AtomicBoolean isRepaired = new AtomicBoolean();
        AtomicInteger failed = new AtomicInteger();
        AtomicInteger handled = new AtomicInteger();
        Topology topology = new Topology("invoices-app");
        topology.stream(Topic.of("invoices", Serde.text(), Serde.text()))
                .map(value -> {
                    if (!isRepaired.get()) {
                        failed.incrementAndGet();
                        throw new IllegalArgumentException("cannot read " + value);
                    }
                    handled.incrementAndGet();
                    return value;
                })
                .count("count");
        try (TestNode node = TestNode.start("resend");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            Shell shell = new Shell(node, scratch);
            client.admin().topics().create("invoices", 3);
            try (Streams app = Streams.start(client, topology, new StreamsConfig().dir(scratch.resolve("state")))) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                producer.send("invoices", "1", "x").join();
                producer.send("invoices", "2", "y").join();
                Await.until(DEADLINE, () -> failed + " failed", () -> failed.get() == 2);
            }
            isRepaired.set(true);
            try (Streams app = Streams.start(client, topology, new StreamsConfig().dir(scratch.resolve("state")))) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                limit(client, 10);
                Commands.Result refused = shell.run("jofka streams resend invoices-app");
                assertThat(refused.exit(), is(1));
                assertThat(refused.err(), startsWith("jofka: "));
                assertThat(refused.err(), containsString("RECORD_TOO_LARGE"));
                limit(client, 1 << 20);
                assertThat(shell.run("jofka streams resend invoices-app").orFail(), containsString("2 records"));
                Await.until(DEADLINE, () -> handled + " handled", () -> handled.get() == 2);
                assertThat(shell.run("jofka streams resend invoices-app").orFail(), containsString("0 records"));
            }
            assertThat(handled.get(), is(2));
            assertThat(shell.run("jofka streams resend nobody").exit(), is(1));
        } finally {
            Folders.delete(scratch);
        }
    }
}
