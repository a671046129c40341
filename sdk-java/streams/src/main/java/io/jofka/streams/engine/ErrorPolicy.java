package io.jofka.streams.engine;

/**
 * What becomes of a record that a step cannot handle.
 *
 * @param maxPerMinute with more errors within a minute, the application stops
 * @param retries how often the step is tried again before that
 * @param pauseMs how long to wait before each time
 */
public record ErrorPolicy(Action action, int maxPerMinute, int retries, long pauseMs) {
    /** What to do with the record. */
    public enum Action {
        DEAD_LETTER,
        SKIP,
        STOP
    }

    public static final ErrorPolicy DEFAULT = new ErrorPolicy(Action.DEAD_LETTER, 1000, 0, 0);

    /** Returns the policy for a step that was tried often enough. */
    ErrorPolicy withoutRetries() {
        return new ErrorPolicy(action, maxPerMinute, 0, 0);
    }
}
