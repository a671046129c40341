package io.jofka.tests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.Rounds;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.powerloss.Shim;
import io.jofka.tests.powerloss.WatchedDisks;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The power of all three nodes fails at the same moment, under load on a {@code durability=forced} topic: each finds on its
 * disk what was forced and a random, torn part of the rest (see {@link WatchedDisks}), of its metadata too. {@code -Drounds=}
 * times from {@code -Dseed=} on.
 */
@Tag("cluster")
class PowerLossClusterIT {
    @Test
    void nothingAcknowledgedIsLostWhenThePowerOfAllNodesFails() {
        Optional<Shim> shim = Shim.build();
        assumeTrue(shim.isPresent(), "no C compiler: the power-loss test is skipped");
        Rounds rounds = Rounds.asked();
        try (WatchedDisks disks = new WatchedDisks(shim.orElseThrow());
                TestCluster cluster =
                        TestCluster.start("powerloss", 3, options -> disks.watched(options.withLongSessions()))) {
            for (int round = 0; round < rounds.count(); round++) {
                SplittableRandom random = rounds.random(round);
                UnderLoad.run(cluster, "power-" + rounds.seed(round), _ -> {
                    cluster.killAll();
                    for (int id : cluster.ids()) {
                        System.out.println("node " + id + ": " + disks.cut(cluster.options(id), random));
                        cluster.reconfigure(id, disks::watched);
                    }
                    cluster.startAll();
                });
            }
        }
    }
}
