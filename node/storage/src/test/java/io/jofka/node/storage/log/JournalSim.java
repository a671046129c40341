package io.jofka.node.storage.log;

import io.jofka.api.sim.Seeds;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Several logs that share a small journal, which is written while they are appended to, truncated, compacted, deleted
 * and created again. It fills up, tears and is damaged; disks fill up and fail, and so does the power, also during a
 * replay. {@code -Dseed=} repeats one history, {@code -Dseeds=} runs more.
 */
class JournalSim {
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
    void noAcknowledgedRecordIsLostAndNoRemovedOneReturns() {
        Seeds.of(500, 876, 961, 3_224, 8_012, 13_584).forEach(JournalSim::run);
    }

    private static void run(long seed) {
        JournalHistory history = new JournalHistory(seed);
        try {
            history.run();
        } catch (RuntimeException | Error failure) {
            List<String> trace = history.trace;
            String last = String.join("\n  ", trace.subList(Math.max(0, trace.size() - 40), trace.size()));
            throw new AssertionError("the last steps:\n  " + last, failure);
        }
    }
}
