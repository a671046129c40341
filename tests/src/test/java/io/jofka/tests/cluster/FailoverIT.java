package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.NodeDisk;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster of three under load (kafka-clients, kcat, REST plain, with sequences and with keys) loses nodes in every
 * way: nothing acknowledged is lost, nothing is twice for producers that can retry, each producer's order is kept, and
 * the nodes come back into every in-sync set by themselves.
 */
@Tag("cluster")
class FailoverIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Map<String, String> TWO_IN_SYNC = Map.of("min.insync.replicas", "2");

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.crashable("failover");

    private final TestCluster cluster = SHARED.get();

    @BeforeAll
    static void assumeCrashes() {
        assumeTrue(NativeLibraries.arePreloaded(), "crashes inside the JVM need Linux and a C compiler");
    }

    @Test
    @Tag("quick")
    void leaderKilled() {
        UnderLoad.runLight(cluster, "killed", clients -> {
            int leader = cluster.leader("killed", 0);
            cluster.kill(leader);
            cluster.awaitDeposed(cluster.others(leader).getFirst(), leader);
            clients.awaitAllServed();
            cluster.start(leader);
        });
    }

    @Test
    @Tag("extended")
    void controllerLeaderKilled() {
        UnderLoad.runLight(cluster, "controller-killed", _ -> {
            int controller = cluster.controller();
            cluster.kill(controller);
            cluster.controller(cluster.others(controller), cluster.others(controller));
            cluster.start(controller);
        });
    }

    @Test
    void allKilledAtOnce() {
        UnderLoad.runLight(cluster, "all-killed", _ -> {
            cluster.killAll();
            cluster.startAll();
        });
    }

    @Test
    void nodeWiped() {
        UnderLoad.runLight(cluster, "wiped", _ -> {
            cluster.kill(3);
            cluster.wipe(3);
            cluster.start(3);
        });
    }

    @Test
    @Tag("extended")
    void nodesRestartedOneByOne() {
        UnderLoad.runLight(
                cluster,
                "rolling",
                clients -> cluster.ids().forEach(id -> {
                    clients.burst();
                    cluster.node(id).stop();
                    cluster.start(id);
                    cluster.awaitInSync("rolling", 3);
                }));
    }

    @Test
    void diskFailed() {
        UnderLoad.runLight(cluster, "disk-failed", clients -> {
            int leader = cluster.leader("disk-failed", 0);
            cluster.disk(leader).begin(NodeDisk.Fault.FAILING_WRITES);
            int other = cluster.others(leader).getFirst();
            Await.until(
                    DEADLINE,
                    "another replica leads",
                    () -> cluster.others(leader).contains(cluster.leader(other, "disk-failed", 0)));
            clients.awaitAllServed();
            cluster.kill(leader);
            cluster.disk(leader).heal();
            cluster.start(leader);
        });
    }

    @Test
    @Tag("extended")
    void aBurstIsStoredOnceWhenItsLeaderIsKilledInTheMiddle() throws Exception {
        cluster.createTopicOn("burst", cluster.ids(), TWO_IN_SYNC);
        int leader = cluster.leader("burst", 0);
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            NumberedRecords.await(NumberedRecords.send(producer, "burst", 0, 500, "a"));
            List<Future<RecordMetadata>> burst =
                    new ArrayList<>(NumberedRecords.send(producer, "burst", 500, 8_000, "b"));
            burst.getFirst().get();
            burst.addAll(NumberedRecords.send(producer, "burst", 8_000, 10_000, "b"));
            cluster.kill(leader);
            burst.addAll(NumberedRecords.send(producer, "burst", 10_000, 10_500, "b"));
            NumberedRecords.await(burst);
        }
        assertThat(NumberedRecords.read(cluster.bootstrap(), "burst", 1), is(NumberedRecords.numbers(10_500)));
        cluster.start(leader);
        cluster.awaitInSync("burst", 3);
    }

    @Test
    @Tag("extended")
    void recordsSurviveAKillOfTheLeaderRightAfterTheirAcknowledgement() throws Exception {
        cluster.createTopicOn("acknowledged", cluster.ids().reversed(), TWO_IN_SYNC);
        int leader = cluster.leader("acknowledged", 0);
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            NumberedRecords.await(NumberedRecords.send(producer, "acknowledged", 0, 6_000, "a"));
            cluster.kill(leader);
        }
        assertThat(NumberedRecords.read(cluster.bootstrap(), "acknowledged", 1), is(NumberedRecords.numbers(6_000)));
        cluster.start(leader);
        cluster.awaitInSync("acknowledged", 3);
    }

    @Test
    @Tag("extended")
    void producingGoesOnWithoutANodeThatIsNotTheControllerAndItCatchesUp() throws Exception {
        cluster.createTopic("broker", 3, 3, TWO_IN_SYNC);
        int killed = cluster.others(cluster.controller()).getFirst();
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            NumberedRecords.await(NumberedRecords.send(producer, "broker", 0, 100, "a"));
            cluster.kill(killed);
            NumberedRecords.await(NumberedRecords.send(producer, "broker", 100, 1_100, "b"));
        }
        cluster.start(killed);
        cluster.awaitInSync("broker", 3);
        assertThat(NumberedRecords.read(cluster.node(killed).kafka(), "broker", 3), is(NumberedRecords.numbers(1_100)));
    }

    @Test
    @Tag("extended")
    void allRecordsSurviveAStopAndAKillOfTheWholeCluster() throws Exception {
        cluster.createTopic("whole", 3, 3, TWO_IN_SYNC);
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            NumberedRecords.await(NumberedRecords.send(producer, "whole", 0, 1_000, "a"));
            Background.forEach(cluster.ids(), id -> cluster.node(id).stop());
            cluster.startAll();
            cluster.awaitInSync("whole", 3);
            NumberedRecords.await(NumberedRecords.send(producer, "whole", 1_000, 2_000, "b"));
            cluster.killAll();
            cluster.startAll();
            cluster.awaitInSync("whole", 3);
            NumberedRecords.await(NumberedRecords.send(producer, "whole", 2_000, 3_000, "c"));
        }
        assertThat(NumberedRecords.read(cluster.bootstrap(), "whole", 3), is(NumberedRecords.numbers(3_000)));
    }

    /** From the second kill on, the majority needs the controller that was restarted before. */
    @Test
    @Tag("extended")
    void topicsAreCreatedAfterEachKillOfTheActiveControllerAndARestartedOneVotes() {
        int asked = -1;
        for (int i = 0; i < 3; i++) {
            int controller = cluster.controller();
            List<Integer> left = cluster.others(controller);
            cluster.kill(controller);
            cluster.controller(left, left);
            String topic = "after-" + i;
            cluster.node(left.contains(asked) ? asked : left.getFirst())
                    .api()
                    .post("/topics", "{\"name\":\"" + topic + "\",\"partitions\":3,\"replicationFactor\":2}")
                    .orFail();
            cluster.start(controller);
            cluster.awaitInSync(topic, 2);
            cluster.awaitOnline();
            asked = controller;
        }
        cluster.createTopic("all", 3, 3, Map.of());
        cluster.awaitInSync("all", 3);
    }
}
