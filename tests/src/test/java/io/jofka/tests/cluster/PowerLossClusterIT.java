package io.jofka.tests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.Rounds;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The power of all three nodes fails at the same moment, under load on a {@code durability=forced} topic: each finds on its
 * disk what was forced and a random, torn part of the rest, of its metadata too. It happens once, or
 * {@code -Drounds=} times from {@code -Dseed=} on.
 */
@Tag("cluster")
class PowerLossClusterIT {
    @Test
    void nothingAcknowledgedIsLostWhenThePowerOfAllNodesFails() {
        assumeTrue(NativeLibraries.arePreloaded(), "no C compiler: the power-loss test is skipped");
        Rounds rounds =
                new Rounds(Integer.getInteger("rounds", 1), Rounds.asked().firstSeed());
        try (TestCluster cluster = TestCluster.crashable("powerloss", 3, NodeOptions::withLongSessions)) {
            for (int round = 0; round < rounds.count(); round++) {
                SplittableRandom random = rounds.random(round);
                UnderLoad.runLight(cluster, "power-" + rounds.seed(round), _ -> {
                    cluster.killAll();
                    for (int id : cluster.ids()) {
                        System.out.println("node " + id + ": " + cluster.losePower(id, random));
                    }
                    cluster.startAll();
                });
            }
        }
    }
}
