package io.jofka.tests.harness;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

/**
 * Times that an idle machine keeps, but that Jofka does not guarantee. They are printed, and with {@code -Dstrict.times=true}
 * also asserted.
 */
public final class TimeGoal {
    private static final boolean IS_STRICT = Boolean.getBoolean("strict.times");

    private TimeGoal() {}

    /** The goals apply to the default sessions, which only an idle machine keeps. */
    public static NodeOptions sessions(NodeOptions options) {
        return IS_STRICT ? options : options.withLongSessions();
    }

    public static void report(String what, long millis, long goalMillis) {
        System.out.println(what + ": " + millis + " ms; the goal is " + goalMillis + " ms");
        if (IS_STRICT) {
            assertThat(what, millis, lessThanOrEqualTo(goalMillis));
        }
    }
}
