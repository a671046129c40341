package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replication between brokers with the decisions of the production controller, reproducible from a seed. Messages are
 * lost, delayed and reordered, links break, processes crash and pause, machines lose power or their disks, clocks drift
 * and jump, nodes shut down, replicas move. Clients use any node. The metadata log is ideal; {@link WholeClusterSim}
 * has a real one. {@link ReplicaChecks} checks the invariants, {@link ReplicaSeeds} describes the options.
 */
class ReplicaSim {
    /** The seeds at the end once found a bug. */
    private static final ReplicaSeeds SEEDS =
            new ReplicaSeeds(false, 1_000, 1_753, 2_782, 5_014, 6_321, 22_679, 311_106);

    @BeforeAll
    static void quiet() {
        ReplicaSeeds.quiet();
    }

    @AfterAll
    static void loud() {
        ReplicaSeeds.loud();
    }

    @Test
    void promisesHoldUnderFaults() {
        SEEDS.checkGuarantees(Arrays.stream(Mark.values())
                .filter(mark -> !mark.isOfQuorum() && !mark.isOfTransactions())
                .collect(Collectors.toSet()));
    }

    @Test
    void aSeedRepeatsItself() {
        assertThat(ReplicaRun.trace(7, false), is(ReplicaRun.trace(7, false)));
    }

    @ParameterizedTest
    @EnumSource(
            value = Planted.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NOTHING", "STALE_EPOCHS_ACCEPTED"})
    void plantedFaultIsFound(Planted planted) {
        assertThat(planted + " was found", SEEDS.finds(planted, 1, 300), is(true));
    }
}
