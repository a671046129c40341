package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import io.jofka.node.sim.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs seeds of the simulated cluster, with an ideal controller or a quorum, with or without transactions. {@code -Dseed=} runs one seed, {@code
 * -Dseeds=} sets their number, {@code -Dfirst=} the first one.
 */
public record ReplicaSeeds(boolean quorum, boolean transactions, int defaultSeeds, long... regressions) {
    /** Loggers of expected failures. Referenced here, since the logging framework holds loggers only weakly. */
    private static final List<Logger> QUIET =
            List.of(Logger.getLogger("io.jofka"), Logger.getLogger("org.apache.kafka"));

    public static void quiet() {
        QUIET.forEach(logger -> logger.setLevel(Level.OFF));
    }

    public static void loud() {
        QUIET.forEach(logger -> logger.setLevel(null));
    }

    ReplicaSeeds(boolean quorum, int defaultSeeds, long... regressions) {
        this(quorum, false, defaultSeeds, regressions);
    }

    private Map<Mark, Integer> run(long seed) {
        return transactions ? ReplicaRun.withTransactions(seed, quorum) : ReplicaRun.of(seed, Planted.NOTHING, quorum);
    }

    /** Checks that every seed keeps the guarantees, and that together they cover all expected rare paths. */
    void checkGuarantees(Set<Mark> expected) {
        Seeds seeds = Seeds.of(defaultSeeds, regressions);
        List<Mark> missed = new ArrayList<>(expected);
        seeds.forEach(seed -> missed.removeAll(run(seed).keySet()));
        if (seeds.isComplete()) {
            assertThat("paths that no seed covers", missed, empty());
        }
    }

    /** Whether one of the seeds from {@code first} on fails with this planted bug. */
    boolean finds(Planted planted, long first, int seeds) {
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                ReplicaRun.of(seed, planted, quorum);
            } catch (AssertionError e) {
                return true;
            }
        }
        return false;
    }
}
