package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.history.Checker;
import io.jofka.tests.history.History;
import io.jofka.tests.history.Verdict;
import io.jofka.tests.workload.Load;
import io.jofka.tests.workload.Readers;
import io.jofka.tests.workload.Target;
import io.jofka.tests.workload.Workload;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A single node grows and shrinks under load, and each node is killed at each step. */
@Tag("cluster")
@Tag("extended")
class GrowthUnderLoadIT {
    private static final List<Integer> THREE = List.of(1, 2, 3);
    private static final List<Integer> FIVE = List.of(1, 2, 3, 4, 5);

    @Test
    void nothingIsLostFromOneControllerToFiveAndBackToThree() {
        try (GrowingCluster cluster = new GrowingCluster("growth", NodeProcess::start)) {
            cluster.startSingleNode();
            underLoad(cluster, target -> {
                cluster.growToThree();
                killInTurn(cluster, THREE, target, false);
                cluster.list(FIVE);
                cluster.start(List.of(4, 5));
                killInTurn(cluster, THREE, target, false);
                cluster.awaitVoters(FIVE);
                killInTurn(cluster, FIVE, target, false);
                cluster.run(1, "jofka raft remove 4 && jofka raft remove 5");
                killInTurn(cluster, List.of(4, 5), target, false);
                assertThat(
                        cluster.run(1, "jofka node decommission 4 --wait && jofka node decommission 5 --wait")
                                .replaceAll(" +", " "),
                        containsString("voter false"));
                cluster.awaitVoters(THREE);
                List.of(4, 5).forEach(id -> cluster.node(id).stop());
                cluster.list(THREE);
                killInTurn(cluster, THREE, target, true);
            });
            assertThat(cluster.read(1, "/nodes").path("total").asInt(), is(3));
        }
    }

    static void underLoad(GrowingCluster cluster, Consumer<Target> steps) {
        Target target = new Target(
                THREE.stream()
                        .map(id -> URI.create(
                                "http://127.0.0.1:" + cluster.options(id).restPort()))
                        .toList(),
                THREE.stream()
                        .map(id -> "127.0.0.1:" + cluster.options(id).kafkaPort())
                        .collect(Collectors.joining(",")),
                "orders",
                GrowingCluster.PARTITIONS,
                new History());
        Workload workload = new Workload(target, "growth", Load.moderate());
        try {
            awaitAcknowledgements(target);
            steps.accept(target);
        } catch (AssertionError | RuntimeException e) {
            workload.abandon();
            throw e;
        }
        workload.end();
        for (History.FinalLog log : List.of(Readers.overRest(target), Readers.overKafka(target))) {
            Verdict verdict = Checker.check(target.history(), log, true);
            assertThat(verdict.toString(), verdict.clean());
        }
        cluster.assertHasTheFirstData(1);
    }

    static void killInTurn(GrowingCluster cluster, List<Integer> ids, Target target, boolean losesDisk) {
        for (int id : ids) {
            cluster.awaitResilient(id);
            ((NodeProcess) cluster.node(id)).kill();
            if (losesDisk) {
                Folders.delete(cluster.options(id).data());
            }
            awaitAcknowledgements(target);
            cluster.start(List.of(id));
            cluster.awaitResilient(id);
        }
    }

    private static void awaitAcknowledgements(Target target) {
        long before = target.history().acked();
        Await.until(
                GrowingCluster.DEADLINE,
                "more acknowledgements",
                () -> target.history().acked() > before + 100);
    }
}
