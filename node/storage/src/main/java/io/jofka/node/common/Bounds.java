package io.jofka.node.common;

/** Checks of configured numbers. */
public final class Bounds {
    private Bounds() {}

    /** Both limits are inclusive. */
    public static void requireInRange(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be between " + min + " and " + max + ", not " + value);
        }
    }
}
