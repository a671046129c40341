package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.sim.Seeds;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Random histories with crashes, torn writes, full and failing disks. {@code -Dseed=} repeats one, {@code -Dseeds=}
 * runs more.
 */
class StorageSim {
    private static final int STEPS = 50;

    /** Logger of the expected disk failures. Referenced here, since the logging framework holds loggers only weakly. */
    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    @Test
    void noHistoryLosesFlushedRecordsOrInventsRecords() {
        Seeds.of(1_000).forEach(seed -> assertThat("power cuts taken for damage", run(seed), lessThanOrEqualTo(0)));
    }

    private static int run(long seed) {
        StorageRun history = new StorageRun(seed);
        try {
            history.run(STEPS);
            return history.falseAlarms();
        } catch (RuntimeException | Error failure) {
            List<String> trace = history.trace();
            String last = String.join("\n  ", trace.subList(Math.max(0, trace.size() - 40), trace.size()));
            throw new AssertionError("the last steps:\n  " + last, failure);
        }
    }
}
