package io.jofka.tests.cluster;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The load and the checks of {@link FailoverIT} on three real processes, which can also be paused. */
@Tag("cluster")
class ProcessFailoverIT {
    private static final String TOPIC = "signals";

    @Test
    void leaderPausedAndThenKilled() {
        try (TestCluster cluster = TestCluster.start("signals", 3, NodeOptions::withLongSessions)) {
            UnderLoad.runLight(cluster, TOPIC, clients -> {
                int paused = cluster.leader(TOPIC, 0);
                cluster.process(paused).pause();
                cluster.awaitDeposed(cluster.others(paused).getFirst(), paused);
                cluster.process(paused).resume();
                cluster.awaitInSync(TOPIC, 3);
                clients.burst();
                int killed = cluster.leader(TOPIC, 0);
                cluster.kill(killed);
                cluster.awaitDeposed(cluster.others(killed).getFirst(), killed);
                clients.awaitAllServed();
                cluster.start(killed);
            });
        }
    }
}
