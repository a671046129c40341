package io.jofka.runner;

import java.util.Locale;

/**
 * The outcome of a test, as a line that a {@link Worker} prints.
 *
 * @param method empty if the outcome is that of the whole class
 * @param detail the start of the failure's message, or the reason for a skip
 */
record TestResult(Outcome outcome, String method, long millis, String detail) {
    /** A line of at most 4 KiB passes through a pipe without being mixed with what other threads print. */
    private static final int MAX_DETAIL_CHARS = 2_000;

    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED,
        /** The run has not selected the test. */
        OMITTED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    String encode() {
        String start = detail.length() > MAX_DETAIL_CHARS ? detail.substring(0, MAX_DETAIL_CHARS) + " ..." : detail;
        return outcome + "\t" + method + "\t" + millis + "\t"
                + start.replace("\r", "").replace('\n', '\f');
    }

    static TestResult decode(String line) {
        String[] fields = line.split("\t", 4);
        return new TestResult(
                Outcome.valueOf(fields[0]), fields[1], Long.parseLong(fields[2]), fields[3].replace('\f', '\n'));
    }
}
