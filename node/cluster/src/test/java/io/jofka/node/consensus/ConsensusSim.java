package io.jofka.node.consensus;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.consensus.SimulatedQuorum.Planted;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The Raft engine behind the metadata log under random crashes, power cuts, partitions, lost disks and transfers, in one
 * thread and in virtual time. {@code -Dseed=} repeats one seed, {@code -Dseeds=} runs more of each kind, from
 * {@code -Dfirst=} on.
 */
class ConsensusSim {
    /** Thousands of elections need no log lines; held here, since the logging framework holds loggers weakly. */
    private static final List<Logger> QUIET =
            List.of(Logger.getLogger("io.jofka.node.consensus"), Logger.getLogger("org.apache.kafka"));

    private static final Set<Mark> OF_CHANGES = EnumSet.of(Mark.VOTER_ADDED, Mark.VOTER_REMOVED);

    @BeforeAll
    static void silence() {
        QUIET.forEach(logger -> logger.setLevel(Level.OFF));
    }

    @AfterAll
    static void restore() {
        QUIET.forEach(logger -> logger.setLevel(null));
    }

    @Test
    void fixedVotersLoseNothingAndGoOn() {
        runRange(false, 300);
    }

    @Test
    void rarePathsOfFixedVotersAreReached() {
        PinnedSeeds.assertReach(
                EnumSet.complementOf(EnumSet.copyOf(OF_CHANGES)),
                seed -> run(seed, false, Planted.NOTHING).marks.keySet(),
                2,
                8);
    }

    /** Half of the runs start with one voter (docs/internals/decisions/0020-voter-changes.md). */
    @Test
    void listedNodesBecomeVotersAndLoseNothing() {
        runRange(true, 150, 392, 558);
    }

    @Test
    void rarePathsOfChangingVotersAreReached() {
        PinnedSeeds.assertReach(
                EnumSet.allOf(Mark.class),
                seed -> run(seed, true, Planted.NOTHING).marks.keySet(),
                4,
                5,
                13);
    }

    private static void runRange(boolean changesVoters, int usual, long... regressions) {
        Map<String, Integer> met = new TreeMap<>();
        Seeds.of(usual, regressions).forEach(seed -> {
            SimulatedQuorum quorum = run(seed, changesVoters, Planted.NOTHING);
            quorum.marks.forEach((mark, times) -> met.merge(mark.name(), times, Integer::sum));
            quorum.failures.forEach((what, times) -> met.merge("ended: " + what, times, Integer::sum));
        });
        if (Integer.getInteger("seeds") != null) {
            System.out.println("changes of voters " + changesVoters + ": " + met);
        }
    }

    private static SimulatedQuorum run(long seed, boolean changesVoters, Planted planted) {
        return run(new QuorumRun(seed, changesVoters, planted, Optional.empty()));
    }

    private static SimulatedQuorum run(QuorumRun run) {
        try {
            run.run();
            return run.quorum;
        } catch (RuntimeException | Error e) {
            throw new AssertionError("at " + run.quorum.timeline.nowMs() + " ms: " + e.getMessage(), e);
        }
    }

    /** What is run above with logs in memory, with the engine's own log in files beside them: they must not differ. */
    @Test
    @Tag("slow")
    void logInMemoryIsLikeTheOneInFiles(@TempDir Path directory) {
        Seeds.fixed(4).forEach(seed -> {
            Path files = directory.resolve(Long.toString(seed));
            run(new QuorumRun(seed, seed % 2 == 0, Planted.NOTHING, Optional.of(files)));
        });
    }

    /** A simulation that cannot find them would say nothing about what it does not find. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void plantedFaultsAreFound(Planted planted) {
        PinnedSeeds.assertFinds(
                planted,
                planted.finding,
                seed -> run(seed, planted == Planted.NO_GUARD || planted == Planted.PARTIAL_PROMOTION, planted),
                switch (planted) {
                    case NO_GUARD -> 23;
                    case PARTIAL_PROMOTION -> 2;
                    default -> 1;
                });
    }
}
