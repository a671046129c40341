package io.jofka.runner;

import java.time.Duration;
import java.util.Locale;

/** Prints the steps of a run, each with the time since its start. */
final class Progress {
    private static final long STARTED = System.nanoTime();

    private Progress() {}

    static Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - STARTED);
    }

    static void print(String text) {
        Duration elapsed = elapsed();
        System.out.println(
                String.format(Locale.ROOT, "%2d:%02d  %s", elapsed.toMinutes(), elapsed.toSecondsPart(), text));
    }
}
