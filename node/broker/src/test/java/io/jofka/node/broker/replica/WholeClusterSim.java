package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A whole cluster in one thread: {@link ReplicaSim} with a quorum of controllers on the same nodes. The Raft engine
 * commits the decisions of the production classes in {@code controller}, and each node applies them when the log
 * reaches it. Heartbeats, registrations and proposals are messages that can be lost. A crash or power cut affects a
 * node's vote and its partitions at the same time.
 */
class WholeClusterSim {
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
        Seeds.of(200, 1_009, 2_064).forEach(seed -> ReplicaRun.of(seed, Planted.NOTHING, true));
    }

    @Test
    void rarePathsOfTheQuorumAreReached() {
        PinnedSeeds.assertReach(
                Arrays.stream(Mark.values()).filter(Mark::isOfQuorum).toList(),
                seed -> ReplicaRun.of(seed, Planted.NOTHING, true).keySet(),
                6,
                9,
                51,
                54);
    }

    /** {@link ReplicaTransactions} says what is checked. */
    @Test
    void transactionsAreShownWholeAndOnce() {
        Seeds.of(100, 4_231_940_585L).forEach(seed -> ReplicaRun.withTransactions(seed, true));
    }

    @Test
    void rarePathsOfTransactionsAreReached() {
        PinnedSeeds.assertReach(
                Arrays.stream(Mark.values()).filter(Mark::isOfTransactions).toList(),
                seed -> ReplicaRun.withTransactions(seed, true).keySet(),
                1);
    }

    @Test
    void aSeedRepeatsItself() {
        assertThat(ReplicaRun.trace(7, true), is(ReplicaRun.trace(7, true)));
    }

    /** The controller accepts proposals of former leaders. */
    @Test
    @Tag("slow")
    void staleEpochsThatAreAcceptedAreFound() {
        Planted planted = Planted.STALE_EPOCHS_ACCEPTED;
        PinnedSeeds.assertFinds(planted, "A1", seed -> ReplicaRun.of(seed, planted, true), 509);
    }
}
