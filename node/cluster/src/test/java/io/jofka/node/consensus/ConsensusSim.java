package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;

import io.jofka.node.consensus.SimulatedQuorum.Planted;
import io.jofka.node.sim.Seeds;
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

    private static final Set<Mark> OF_FIXED_VOTERS = EnumSet.of(Mark.WIPED_VOTER_VOTES_AGAIN);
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
        Set<Mark> unseen = EnumSet.complementOf(EnumSet.copyOf(OF_CHANGES));
        run(false, 300, unseen);
    }

    /** The door for changes of voters is shut; this keeps the guard behind it alive (docs/internals/decisions/0020-fixed-voters.md). */
    @Test
    void guardedVotersMayChange() {
        Set<Mark> unseen = EnumSet.complementOf(EnumSet.copyOf(OF_FIXED_VOTERS));
        run(true, 150, unseen);
    }

    private static void run(boolean changesVoters, int usual, Set<Mark> unseen) {
        Seeds seeds = Seeds.of(usual);
        Map<String, Integer> met = new TreeMap<>();
        seeds.forEach(seed -> {
            SimulatedQuorum quorum = run(seed, changesVoters, Planted.NOTHING);
            quorum.marks.forEach((mark, times) -> {
                unseen.remove(mark);
                met.merge(mark.name(), times, Integer::sum);
            });
            quorum.failures.forEach((what, times) -> met.merge("ended: " + what, times, Integer::sum));
        });
        if (Integer.getInteger("seeds") != null) {
            System.out.println("changes of voters " + changesVoters + ": " + met);
        }
        if (seeds.isComplete()) {
            assertThat("paths that no seed met", unseen, empty());
        }
    }

    private static SimulatedQuorum run(long seed, boolean changesVoters, Planted planted) {
        return run(new QuorumRun(seed, changesVoters, planted, Optional.empty()), seed);
    }

    private static SimulatedQuorum run(QuorumRun run, long seed) {
        try {
            run.run();
            return run.quorum;
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "seed " + seed + " (-Dseed=" + seed + ") at " + run.quorum.timeline.nowMs() + " ms: "
                            + e.getMessage(),
                    e);
        }
    }

    /** What is run above with logs in memory, with the engine's own log in files beside them: they must not differ. */
    @Test
    void logInMemoryIsLikeTheOneInFiles(@TempDir Path directory) {
        for (long seed = 1; seed <= 4; seed++) {
            Path files = directory.resolve(Long.toString(seed));
            run(new QuorumRun(seed, seed % 2 == 0, Planted.NOTHING, Optional.of(files)), seed);
        }
    }

    /** A simulation that cannot find them would say nothing about what it does not find. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void plantedFaultsAreFound(Planted planted) {
        String found = "";
        for (long seed = 1; seed <= 100 && found.isEmpty(); seed++) {
            try {
                run(seed, planted == Planted.NO_GUARD, planted);
            } catch (AssertionError e) {
                found = String.valueOf(e.getMessage());
            }
        }
        assertThat(found, containsString(planted.finding));
    }
}
