package io.jofka.tests.cluster;

import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A cluster of an earlier version is upgraded node by node under load. {@code -Djofka.earlier.jar=} names the earlier
 * {@code jofka-node.jar}, with its libraries beside it.
 */
@Tag("cluster")
@EnabledIfSystemProperty(named = "jofka.earlier.jar", matches = ".+", disabledReason = "needs an earlier build")
class UpgradeIT {
    @Test
    void nodesAreUpgradedOneByOneAndOneGoesBack() {
        Path earlier = Path.of(Objects.requireNonNull(System.getProperty("jofka.earlier.jar")));
        try (TestCluster cluster = TestCluster.start("upgrade", 3, earlier)) {
            UnderLoad.run(cluster, "upgraded", _ -> {
                replace(cluster, 1, NodeProcess.jar());
                replace(cluster, 2, NodeProcess.jar());
                replace(cluster, 2, earlier);
                replace(cluster, 2, NodeProcess.jar());
                replace(cluster, 3, NodeProcess.jar());
            });
        }
    }

    private static void replace(TestCluster cluster, int node, Path jar) {
        cluster.replace(node, jar);
        cluster.awaitInSync("upgraded", 3);
    }
}
