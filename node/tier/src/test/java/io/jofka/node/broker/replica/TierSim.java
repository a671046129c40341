package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import java.util.EnumSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@link ReplicaSim} with tiered storage; every sixteenth seed has the quorum of {@link WholeClusterSim}. Calls to the
 * store fail before or after their effect, land late or return wrong bytes; commits are lost, late and repeated. A
 * failure names the invariant, I1 to I6:
 *
 * <ol>
 *   <li>Every committed offset from the log start on is in the committed manifest or on every electable replica.
 *   <li>That manifest's objects exist, are contiguous, and equal the committed bytes.
 *   <li>The remote end never falls, and no open transaction is uploaded. The log start rises only by retention or request.
 *   <li>No key is written with two contents.
 *   <li>Reads, lookups and the retries of producers get what a {@link PlainLog} gives.
 *   <li>A restore yields a prefix of each partition. After the faults, the store holds only what the pointers name.
 * </ol>
 *
 * <p>{@code -Dseed=7 -Dtrace=true} prints the history of a seed.
 */
class TierSim {
    @BeforeAll
    static void quiet() {
        ReplicaLogging.quiet();
    }

    @AfterAll
    static void loud() {
        ReplicaLogging.loud();
    }

    @Test
    void invariantsHoldUnderFaults() {
        Seeds.of(250).forEach(seed -> TierRun.of(seed, TierBug.NONE));
    }

    @Test
    void rarePathsAreReached() {
        PinnedSeeds.assertReach(
                EnumSet.allOf(TierPath.class), seed -> TierRun.of(seed, TierBug.NONE).reached, 3, 5, 9, 13, 18, 139);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                1220, // an election comes before the resignation of a leader with a shorter log
                1771, // a former leader diverges in records that the new one has deleted
                2157, // a lookup by time while the log start moves
                5536, // the local log starts inside a remote batch
                12471, // a follower lacks the producer state of its remote records
                14056, // as 1771, and that replica leads again
                689584589, // a leader resigns while an append waits for the running flush
            })
    void invariantsHoldInRareHistories(long seed) {
        assertThat(TierRun.of(seed, TierBug.NONE).reached, not(empty()));
    }

    @ParameterizedTest
    @ValueSource(longs = {7, 16})
    void aSeedRepeatsItself(long seed) {
        assertThat(
                TierRun.of(seed, TierBug.NONE).world.trace(),
                is(TierRun.of(seed, TierBug.NONE).world.trace()));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void plantedBugIsFound(TierBug bug) {
        long pinned = switch (bug) {
            case LOCAL_START_AS_LOG_START -> 2;
            case NO_EPOCH_CHECK -> 16;
            default -> 3;
        };
        PinnedSeeds.assertFinds(bug, bug.invariant, seed -> TierRun.of(seed, bug), pinned);
    }
}
