package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.sdk.JofkaClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A producer and consumers of the SDK lose their only node. Nothing is lost or stored twice, and each key keeps its order. */
class SdkFaultsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String TOPIC = "numbers";
    private static final String GROUP = "readers";

    @Test
    void aNodeThatIsKilledAndStartedAgainIsAShortPause() {
        assumeTrue(NativeLibraries.arePreloaded(), "crashes inside the JVM need Linux and a C compiler");
        Ledger ledger = new Ledger(100_000, 1_000);
        try (TestCluster cluster = TestCluster.crashable("sdk-kill", 1, NodeOptions::withLongSessions);
                JofkaClient client = JofkaClient.connect(cluster.node(1).rest().toString());
                SdkLoad load = new SdkLoad(client, TOPIC, ledger)) {
            client.admin().topics().create(TOPIC, 6);
            load.pace(() -> LockSupport.parkNanos(Duration.ofMillis(1).toNanos()));
            load.consume(GROUP);
            load.consume(GROUP);
            CompletableFuture<Void> producing = load.produce(4);
            Await.until(DEADLINE, "a part is read", () -> ledger.seen() > 20_000);
            cluster.kill(1);
            cluster.start(1);
            load.finish(producing, GROUP);
        }
        assertThat(ledger.faults(), empty());
        System.out.println("SDK over a kill of its only node: " + ledger.again() + " records given again");
    }
}
