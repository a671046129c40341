package io.jofka.node.links.machine;

/** The rule for the offsets of groups in a copy. */
public final class CopiedOffsets {
    private CopiedOffsets() {}

    /** An offset beyond the end of the copy would skip the records that get those offsets after a failover. */
    public static long limit(long committedAtSource, long start, long highWatermark) {
        return Math.clamp(committedAtSource, start, Math.max(start, highWatermark));
    }
}
