package io.jofka.node.common;

/** The limits beyond which the oldest segments or objects of a log are deleted. A negative one does not apply. */
public record Retention(long maxAgeMs, long maxBytes) {
    public static final Retention NONE = new Retention(-1, -1);

    /**
     * @param ageMs the time since the last write to a segment or an object
     * @param newerBytes the size of the log after it
     */
    public boolean isExceeded(long ageMs, long newerBytes) {
        return (maxAgeMs >= 0 && ageMs > maxAgeMs) || (maxBytes >= 0 && newerBytes >= maxBytes);
    }
}
