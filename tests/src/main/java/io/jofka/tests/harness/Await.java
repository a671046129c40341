package io.jofka.tests.harness;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions with a deadline, so that no test needs a fixed sleep. */
public final class Await {
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(5).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    /** Pauses grow to this fraction of the time waited, since checks take CPU time from the nodes. */
    private static final int PAUSE_DIVISOR = 20;

    private Await() {}

    /** Returns when the condition is true. Fails with {@code what} after the deadline. */
    public static void until(Duration deadline, String what, BooleanSupplier condition) {
        until(deadline, () -> what, condition);
    }

    /** The same, with a description that is created when the deadline has passed. */
    public static void until(Duration deadline, Supplier<String> what, BooleanSupplier condition) {
        if (!within(deadline, condition)) {
            throw new AssertionError("timed out after " + deadline + ": " + what.get());
        }
    }

    /** Whether the condition became true within the deadline. */
    public static boolean within(Duration deadline, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - start;
            if (waited > deadline.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(Math.clamp(waited / PAUSE_DIVISOR, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
        }
        return true;
    }
}
