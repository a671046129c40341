package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.jofka.tests.faults.FaultRun;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.workload.Load;

/** A fault under load with the judgement that every such test shares. */
final class UnderLoad {
    private UnderLoad() {}

    static void run(TestCluster cluster, String topic, FaultRun.Fault fault) {
        run(cluster, topic, Load.moderate(), fault);
    }

    static void runLight(TestCluster cluster, String topic, FaultRun.Fault fault) {
        run(cluster, topic, Load.light(), fault);
    }

    private static void run(TestCluster cluster, String topic, Load load, FaultRun.Fault fault) {
        FaultRun.Report report = FaultRun.under(cluster, topic, load, fault);
        System.out.println(report);
        assertThat(report + "\n" + cluster.logTails(), report.problems(), empty());
    }
}
