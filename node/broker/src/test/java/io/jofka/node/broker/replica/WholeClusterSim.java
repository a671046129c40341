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

/**
 * A whole cluster in one thread: {@link ReplicaSim} with a quorum of controllers on the same nodes. The Raft engine
 * commits the decisions of the production classes in {@code controller}, and each node applies them when the log
 * reaches it. Heartbeats, registrations and proposals are messages that can be lost. A crash or power cut affects a
 * node's vote and its partitions at the same time.
 */
class WholeClusterSim {
    /** The seed at the end once found a bug. */
    private static final ReplicaSeeds SEEDS = new ReplicaSeeds(true, 200, 1_009);

    private static final ReplicaSeeds WITH_TRANSACTIONS = new ReplicaSeeds(true, true, 100);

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
        SEEDS.checkGuarantees(
                Arrays.stream(Mark.values()).filter(Mark::isOfQuorum).collect(Collectors.toSet()));
    }

    /** {@link ReplicaTransactions} says what is checked. */
    @Test
    void transactionsAreShownWholeAndOnce() {
        WITH_TRANSACTIONS.checkGuarantees(
                Arrays.stream(Mark.values()).filter(Mark::isOfTransactions).collect(Collectors.toSet()));
    }

    @Test
    void aSeedRepeatsItself() {
        assertThat(ReplicaRun.trace(7, true), is(ReplicaRun.trace(7, true)));
    }

    /**
     * The controller accepts proposals of former leaders. One seed in 200 shows it, now 153. The search begins there, to
     * be short; a change that shifts the histories only makes it longer.
     */
    @Test
    void staleEpochsThatAreAcceptedAreFound() {
        assertThat(SEEDS.finds(Planted.STALE_EPOCHS_ACCEPTED, 153, 3_000), is(true));
    }
}
