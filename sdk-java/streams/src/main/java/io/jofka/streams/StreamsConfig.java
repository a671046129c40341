package io.jofka.streams;

import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.run.Settings;
import java.nio.file.Path;
import java.time.Duration;

/** Settings of an application. Not thread-safe. Later changes do not affect running applications. */
public final class StreamsConfig {
    private static final int MAX_STANDBY = 10;

    private Path dir = Path.of("streams");
    private Duration commitEvery = Duration.ofMillis(200);
    private boolean isExactlyOnce = true;
    private int standby;
    private Duration sessionTimeout = Duration.ofSeconds(10);
    private TimeSettings time = TimeSettings.DEFAULTS;

    /** Creates the default settings, which suit most applications. */
    public StreamsConfig() {}

    /**
     * Folder for local copies of the state; {@code streams} in the working folder by default. They make a start fast, and
     * can be deleted while the application does not run.
     */
    public StreamsConfig dir(Path directory) {
        dir = directory;
        return this;
    }

    /** Time between two commits, which make results visible; 200 ms by default. */
    public StreamsConfig commitEvery(Duration interval) {
        commitEvery = positive(interval);
        return this;
    }

    /**
     * Whether each commit is a transaction; true by default. Readers of committed records then see each result once,
     * whatever fails. Without transactions, results are visible at once, and those since the last commit are written again
     * after a crash. Stop all members before you change this.
     */
    public StreamsConfig exactlyOnce(boolean once) {
        isExactlyOnce = once;
        return this;
    }

    /**
     * How many members may fail at once without a long restart of their tasks; 0 by default. With 1, each task has a copy of
     * its rows at the member that takes it over if its own fails. Standbys use disk, network and memory like the rows that
     * they are of; a member whose tasks need the memory gives them up.
     */
    public StreamsConfig standby(int failures) {
        if (failures < 0 || failures > MAX_STANDBY) {
            throw new IllegalArgumentException(
                    "standby is a number from 0 to " + MAX_STANDBY + ", not " + failures + ".");
        }
        standby = failures;
        return this;
    }

    /**
     * How long a member may be silent until others take over its tasks; 10 s by default. Results pause for this time when a
     * member is killed. A member that is only slow and comes back loses nothing: its tasks begin again from their last commit.
     * Nodes refuse less than 6 s.
     */
    public StreamsConfig sessionTimeout(Duration silence) {
        sessionTimeout = positive(silence);
        return this;
    }

    /**
     * Lets the watermark of a partition follow the clock, this far behind, when it has had no records for this long. The last window then
     * closes without a further event, and timers fire, but events that arrive with a longer delay are late. By default, time advances only
     * with events.
     */
    public StreamsConfig idle(Duration rest) {
        time = new TimeSettings(positive(rest).toMillis(), time.aheadMs(), true);
        return this;
    }

    /** A record dated further ahead of the clock than this does not advance the watermark; 1 minute by default. */
    public StreamsConfig ahead(Duration most) {
        time = new TimeSettings(time.idleMs(), positive(most).toMillis(), time.followsClock());
        return this;
    }

    private static Duration positive(Duration length) {
        if (length.isNegative() || length.isZero()) {
            throw new IllegalArgumentException("The time must be longer than zero, not " + length + ".");
        }
        return length;
    }

    Settings settings() {
        return new Settings(dir, commitEvery, isExactlyOnce, standby, sessionTimeout, time);
    }
}
