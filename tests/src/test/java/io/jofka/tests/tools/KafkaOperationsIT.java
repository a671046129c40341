package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What operators change with Kafka's command line tools beside topics: groups, metrics of clients, loggers and nodes. */
@Timeout(120)
@Tag("extended")
class KafkaOperationsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @RegisterExtension
    static final SharedCluster SHARED =
            SharedCluster.ofClass(() -> TestCluster.start("operations", 3, NodeOptions::withLongSessions));

    @SuppressWarnings("NullAway.Init")
    private static KafkaTools tools;

    private final TestCluster cluster = SHARED.get();

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(KafkaProgram.isThere(), "Kafka's tools are not there (tests/bench/prepare): they are not run");
        tools = new KafkaTools(SHARED);
        SHARED.get().awaitOnline();
    }

    @AfterAll
    static void stop() throws IOException {
        if (tools != null) {
            tools.close();
        }
    }

    @Test
    void groupsHaveConfigurations() throws Exception {
        String slow = "kafka-configs --entity-type groups --entity-name slow";
        tools.run(slow + " --alter --add-config consumer.heartbeat.interval.ms=5000");
        assertThat(
                tools.run("kafka-configs --entity-type groups --describe")
                        .lines()
                        .toList(),
                hasItem(startsWith("  consumer.heartbeat.interval.ms=5000 ")));
        assertThat(
                tools.refuse(slow + " --alter --add-config consumer.session.timeout.ms=1"),
                containsString("must be between 6000 and 1800000"));
        tools.run(slow + " --alter --delete-config consumer.heartbeat.interval.ms");
        assertThat(tools.run(slow + " --describe"), not(containsString("=5000")));
    }

    @Test
    void subscriptionsToClientMetricsAreKept() throws Exception {
        String all = "kafka-configs --entity-type client-metrics --entity-name all";
        tools.run(all + " --alter --add-config metrics=org.apache.kafka.,interval.ms=60000");
        assertThat(
                tools.run(all + " --describe"),
                allOf(containsString("  metrics=org.apache.kafka. "), containsString("  interval.ms=60000 ")));
    }

    @Test
    void levelsOfLoggersAreThoseOfOneNode() throws Exception {
        String first = "kafka-configs --entity-type broker-loggers --entity-name 1";
        tools.run(first + " --alter --add-config io.jofka.node=DEBUG");
        assertThat(tools.run(first + " --describe"), containsString("  io.jofka.node=DEBUG "));
        assertThat(
                tools.run("kafka-configs --entity-type broker-loggers --entity-name 2 --describe"),
                containsString("  io.jofka.node=INFO "));
        tools.run(first + " --alter --delete-config io.jofka.node");
        assertThat(tools.run(first + " --describe"), containsString("  io.jofka.node=INFO "));
    }

    @Test
    void aBrokerThatIsGoneIsForgottenUntilItComesBack() throws Exception {
        assertThat(tools.refuse("kafka-cluster unregister --id 3"), containsString("Node 3 is running"));
        cluster.node(3).stop();
        Await.until(
                DEADLINE,
                "node 3 is fenced",
                () -> cluster.node(1)
                        .api()
                        .get("/nodes/3")
                        .orFail()
                        .json()
                        .path("fenced")
                        .asBoolean());
        assertThat(tools.run("kafka-cluster unregister --id 3"), is("Broker 3 is no longer registered.\n"));
        assertThat(cluster.node(1).api().get("/nodes/3").status(), is(404));
        cluster.start(3);
        cluster.awaitOnline();
    }

    @Test
    void featuresStayAtTheLevelsTheyHave() throws Exception {
        assertThat(
                tools.run("kafka-features upgrade --feature metadata.version=33 --dry-run"),
                is("metadata.version can be upgraded to 33.\n"));
        assertThat(
                tools.refuse("kafka-features downgrade --feature metadata.version=20"),
                containsString("cannot be changed to 20"));
    }
}
