package io.jofka.node.common;

import java.time.Instant;

/** Formats times for the messages of state machines, which must not use classes that can read a clock. */
public final class TimeText {
    private TimeText() {}

    /** In RFC 3339. */
    public static String of(long ms) {
        return Instant.ofEpochMilli(ms).toString();
    }
}
