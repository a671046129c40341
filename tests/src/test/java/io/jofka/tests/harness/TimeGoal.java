package io.jofka.tests.harness;

/**
 * Upper bounds on times that an idle machine keeps, but that Jofka does not guarantee. They apply as they are with {@code
 * -Dstrict.times=true}; otherwise three times as much is allowed, so that a slow machine does not fail a test.
 */
public final class TimeGoal {
    private static final int SLACK = 3;

    private TimeGoal() {}

    public static long millis(long goal) {
        return Boolean.getBoolean("strict.times") ? goal : SLACK * goal;
    }
}
