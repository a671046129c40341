package io.jofka.api.model;

/** Builds the reason that a queue stores for a failed delivery. */
public final class FailureReason {
    /** In code points. A queue cuts off the rest. */
    public static final int MAX_LENGTH = 256;

    private FailureReason() {}

    /** Returns the sentence, and as much of the end of a program's or an endpoint's output as fits after it, on one line. */
    public static String of(String sentence, String output) {
        String line = output.replaceAll("\\e\\[[0-9;]*m", "")
                .replaceAll("[\\p{Cc}\\p{Z}]+", " ")
                .strip();
        int room = MAX_LENGTH - sentence.length() - " ...".length();
        if (line.codePointCount(0, line.length()) > room) {
            line = "..." + line.substring(line.offsetByCodePoints(line.length(), -room));
        }
        return line.isEmpty() ? sentence : sentence + " " + line;
    }
}
