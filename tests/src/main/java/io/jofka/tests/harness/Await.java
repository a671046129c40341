package io.jofka.tests.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions with a deadline, so that no test needs a fixed sleep. */
public final class Await {
    private static final Duration SERVED = Duration.ofSeconds(60);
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

    /**
     * Repeats a request while a node answers with a transient problem, as the API asks clients to do: on a busy machine, a
     * cluster with short sessions changes its leaders without any fault. Fails for any other problem.
     */
    public static Rest.Answer served(String what, Supplier<Rest.Answer> request) {
        List<Rest.Answer> answers = new ArrayList<>();
        until(SERVED, () -> what + ": " + answers.getLast().text(), () -> {
            answers.add(request.get());
            return answers.getLast().served();
        });
        return answers.getLast();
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
