package io.jofka.node.storage.log;

import io.jofka.api.sim.Seeds;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Random histories of logs with gaps between offsets and changing settings, which are truncated, compacted, deleted and
 * created again, with kills, power cuts and failing flushes. {@code -Dseed=} repeats one, {@code -Dseeds=} runs more.
 */
class LogLifeSim {
    private static final int STEPS = 60;

    /** Logger of the expected disk failures. Referenced here, since the logging framework holds loggers only weakly. */
    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    /** Seeds that once found a bug. */
    private static final long[] REGRESSIONS = {4_898, 10_034, 44_639, 48_269, 1_676_295_796, 3_006_812_264L};

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    @Test
    void flushedRecordsSurviveEveryHistory() {
        Seeds.of(600, REGRESSIONS).forEach(LogLifeSim::run);
    }

    private static void run(long seed) {
        LogHistory history = new LogHistory(seed);
        try {
            history.run(STEPS);
        } catch (RuntimeException | Error failure) {
            List<String> trace = history.trace();
            String last = String.join("\n  ", trace.subList(Math.max(0, trace.size() - 40), trace.size()));
            throw new AssertionError("the last steps:\n  " + last, failure);
        }
    }
}
