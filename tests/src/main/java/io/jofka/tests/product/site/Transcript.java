package io.jofka.tests.product.site;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/** The steps of a run with their requests and responses, for the person who reads a failure. Thread-safe. */
public final class Transcript {
    private static final int MAX_LINE_CHARS = 1_500;
    private static final int MAX_LINES = 5_000;

    private final Deque<String> lines = new ArrayDeque<>();

    public synchronized void add(String line) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.add(String.format(
                Locale.ROOT,
                "%1$tT.%1$tL %2$s%n",
                System.currentTimeMillis(),
                line.substring(0, Math.min(line.length(), MAX_LINE_CHARS))));
    }

    @Override
    public synchronized String toString() {
        return String.join("", lines);
    }
}
