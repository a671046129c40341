package io.jofka.cli;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Handles Ctrl-C. A running command is notified and has a few seconds to finish cleanly, so that a group learns
 * immediately that its member has left. Thread-safe.
 */
final class Interruption {
    private static final int GRACE_SECONDS = 5;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final CountDownLatch requested = new CountDownLatch(1);
    private volatile Runnable wake = () -> {};

    private volatile Duration extra = Duration.ZERO;

    /** Gives the command more time to finish. */
    void extendGracePeriod(Duration time) {
        extra = time;
    }

    /** Whether the command must stop. */
    boolean requested() {
        return requested.getCount() == 0;
    }

    /** Waits; returns false immediately if the command must stop. */
    boolean pause(Duration time) throws InterruptedException {
        return !requested.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Sets an action that runs once, in another thread, when the command must stop. */
    void onRequest(Runnable action) {
        wake = action;
    }

    /** Runs a command, and handles Ctrl-C while it runs. */
    int runWithShutdownHook(IntSupplier command) {
        Runtime.getRuntime().addShutdownHook(new Thread(this::request, "interruption"));
        try {
            return command.getAsInt();
        } finally {
            ended.countDown();
        }
    }

    private void request() {
        requested.countDown();
        wake.run();
        try {
            if (!ended.await(GRACE_SECONDS + extra.toSeconds(), TimeUnit.SECONDS)) {
                System.err.println("jofka: stopped before the command was finished");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
