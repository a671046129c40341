package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replication between brokers with the decisions of the production controller, reproducible from a seed. Messages are
 * lost, delayed and reordered, links break, processes crash and pause, machines lose power or their disks, clocks drift
 * and jump, nodes shut down, replicas move. Clients use any node. The metadata log is ideal; {@link WholeClusterSim}
 * has a real one. {@link ReplicaChecks} checks the invariants, {@link Seeds} describes the options.
 */
class ReplicaSim {
    @BeforeAll
    static void quiet() {
        ReplicaLogging.quiet();
    }

    @AfterAll
    static void loud() {
        ReplicaLogging.loud();
    }

    @Test
    void promisesHoldUnderFaults() {
        Seeds.of(
                        1_000,
                        1_753,
                        2_782,
                        5_014,
                        5_111,
                        6_321,
                        17_150,
                        22_679,
                        50_086,
                        311_106,
                        3_845_156_934L,
                        731_904_265_260L)
                .forEach(seed -> run(seed, Planted.NOTHING));
    }

    @Test
    void rarePathsAreReached() {
        List<Mark> paths = Arrays.stream(Mark.values())
                .filter(mark -> !mark.isOfQuorum() && !mark.isOfTransactions())
                .toList();
        PinnedSeeds.assertReach(paths, seed -> run(seed, Planted.NOTHING), 5, 9, 15, 19, 29, 45, 51, 68);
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
        long pinned = switch (planted) {
            case ELECTED_FROM_ANYWHERE -> 9;
            default -> 1;
        };
        PinnedSeeds.assertFinds(planted, "", seed -> run(seed, planted), pinned);
    }

    private static Set<Mark> run(long seed, Planted planted) {
        return ReplicaRun.of(seed, planted, false).keySet();
    }
}
