package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.jofka.sdk.JofkaClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Producer and consumers of the SDK while nodes come and go: nothing is lost, nothing is stored twice, records of a key stay in
 * order.
 */
class SdkFaultsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String TOPIC = "numbers";
    private static final String GROUP = "readers";
    private static final int KEYS = 1_000;

    /** Enough for the load to outlast the faults on a slow machine. It ends soon after them. */
    private static final int MAX_RECORDS = 2_000_000;

    /** Records of each thread. */
    private static final int PER_SECOND = 1_000;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private static void finish(JofkaClient client, SdkLoad load, CompletableFuture<Void> producing, Ledger ledger) {
        load.pace(0);
        Await.until(DEADLINE, () -> "all are acknowledged; " + load.sent() + " were sent", producing::isDone);
        producing.join();
        Await.until(
                DEADLINE,
                () -> "all are read; " + ledger.seen() + " of " + ledger.records() + " were; "
                        + client.admin().groups().members(GROUP)
                        + client.admin().groups().lag(GROUP),
                () -> ledger.seen() == ledger.records() || ledger.isSpoilt());
    }

    @Test
    void aNodeThatIsKilledAndStartedAgainIsAShortPause() {
        Ledger ledger = new Ledger(100_000, KEYS);
        try (NodeProcess first = NodeProcess.start("sdk-kill");
                JofkaClient client = JofkaClient.connect(first.rest().toString())) {
            client.admin().topics().create(TOPIC, 6);
            NodeProcess second = first;
            try (SdkLoad load = new SdkLoad(client, TOPIC, ledger)) {
                load.pace(10_000);
                load.consume(GROUP);
                load.consume(GROUP);
                CompletableFuture<Void> producing = load.produce(4);
                Await.until(DEADLINE, "a part is read", () -> ledger.seen() > 20_000);
                first.kill();
                second = first.again();
                finish(client, load, producing, ledger);
            } finally {
                second.close();
            }
        }
        assertThat(ledger.faults(), empty());
        System.out.println("SDK over a kill of its only node: " + ledger.again() + " records given again");
    }

    @Test
    @Tag("cluster")
    void noRecordIsLostOrRepeatedOverARollingRestartAndAKilledLeader() {
        int records = Integer.getInteger("records", 200_000);
        Ledger ledger = new Ledger(Math.max(records, MAX_RECORDS), KEYS);
        TestCluster cluster = SHARED.get();
        try (JofkaClient client =
                JofkaClient.connect(cluster.rest().stream().map(URI::toString).toArray(String[]::new))) {
            cluster.createTopic(TOPIC, 12, 3, Map.of());
            try (SdkLoad load = new SdkLoad(client, TOPIC, ledger)) {
                // after the faults, the rest comes at full speed
                load.pace(PER_SECOND);
                load.consume(GROUP);
                load.consume(GROUP);
                load.consume(GROUP);
                CompletableFuture<Void> producing = load.produce(8);
                Await.until(DEADLINE, "a part is read", () -> ledger.seen() > 20_000);
                for (int node : cluster.ids()) {
                    int before = ledger.seen();
                    cluster.node(node).stop();
                    start(cluster, node, load);
                    cluster.awaitInSync(TOPIC, 3);
                    System.out.println(
                            "node " + node + " restarted; " + (ledger.seen() - before) + " records read meanwhile");
                }
                int leader = cluster.leader(TOPIC, 0);
                cluster.process(leader).kill();
                int killed = ledger.seen();
                Await.until(DEADLINE, "reading goes on without " + leader, () -> ledger.seen() > killed + 20_000);
                start(cluster, leader, load);
                ledger.shortenTo(records);
                finish(client, load, producing, ledger);
            }
        }
        System.out.println("SDK over a rolling restart and a kill: " + ledger.records() + " records, " + ledger.again()
                + " of them given again");
        assertThat(ledger.faults(), empty());
    }

    /** Beside the full load, a node takes several times as long to start. */
    private static void start(TestCluster cluster, int node, SdkLoad load) {
        load.pace(PER_SECOND / 5);
        cluster.start(node);
        load.pace(PER_SECOND);
    }
}
