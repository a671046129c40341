package io.jofka.streams;

import io.jofka.streams.window.FixedWindows;
import io.jofka.streams.window.SessionWindows;
import io.jofka.streams.window.SlidingWindows;
import io.jofka.streams.window.WindowRule;
import java.time.Duration;

/**
 * Which events of a key belong together. A window gives one result, when time has reached its end, unless it is asked for
 * {@link #early} ones. Time is that of the
 * events, so a window closes when a later event comes, unless {@link StreamsConfig#idle} is set. Immutable.
 */
public final class Window {
    private final WindowRule rule;
    private final long graceMs;
    private final long earlyMs;

    private Window(WindowRule rule, long graceMs, long earlyMs) {
        this.rule = rule;
        this.graceMs = graceMs;
        this.earlyMs = earlyMs;
    }

    /** One window after the other, such as each minute. They begin at multiples of their size since 1970 (UTC). */
    public static Window tumbling(Duration size) {
        return hopping(size, size);
    }

    /** Windows that overlap: the last hour, every five minutes. */
    public static Window hopping(Duration size, Duration every) {
        if (millis(every) > millis(size)) {
            throw new IllegalArgumentException("Windows of " + size + " every " + every + " would leave events out.");
        }
        return new Window(new FixedWindows(millis(size), millis(every)), 0, 0);
    }

    /** A window for each event, with it and all that came in the time before. */
    public static Window sliding(Duration size) {
        return new Window(new SlidingWindows(millis(size)), 0, 0);
    }

    /** Events that follow each other, until none has come for longer than the gap. */
    public static Window session(Duration gap) {
        return new Window(new SessionWindows(millis(gap)), 0, 0);
    }

    /** Lets windows wait for late events; zero by default. Those that come later still go where errors go. */
    public Window grace(Duration late) {
        if (late.isNegative()) {
            throw new IllegalArgumentException("The grace cannot be negative.");
        }
        return new Window(rule, late.toMillis(), earlyMs);
    }

    /**
     * Also gives results before the end, which are not final: at every multiple of this time, of all open windows of the
     * keys that have had events since.
     */
    public Window early(Duration each) {
        return new Window(rule, graceMs, millis(each));
    }

    private static long millis(Duration time) {
        if (time.toMillis() <= 0) {
            throw new IllegalArgumentException("A window needs at least 1 ms, not " + time + ".");
        }
        return time.toMillis();
    }

    WindowRule rule() {
        return rule;
    }

    long graceMs() {
        return graceMs;
    }

    /** Zero for final results only. */
    long earlyMs() {
        return earlyMs;
    }
}
