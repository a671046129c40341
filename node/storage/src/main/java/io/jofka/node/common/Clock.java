package io.jofka.node.common;

/** Port to time. Production code reads no clock in any other way, so that a simulation can control time. */
public interface Clock {
    /**
     * Wall time in milliseconds since 1970; may jump forwards or backwards. Only for timestamps that are shown or
     * stored.
     */
    long wallMs();

    /** Monotonic time in nanoseconds with an arbitrary origin. For all durations and deadlines. */
    long nanos();
}
