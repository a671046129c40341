package io.jofka.node.partition;

import io.jofka.node.common.Invariant;

/** Checks after a step that the offsets of a {@link LeaderMachine} are in order and that none has fallen. */
final class OffsetInvariants {
    private long logStart;
    private long lastStable;
    private long highWatermark;
    private long end;

    void check(LeaderMachine<?> now) {
        boolean ordered = now.logStartOffset() <= now.highWatermark()
                && now.lastStableOffset() <= now.highWatermark()
                && now.highWatermark() <= now.logEndOffset()
                && now.flushedOffset() <= now.logEndOffset();
        boolean rising = now.logStartOffset() >= logStart
                && now.lastStableOffset() >= lastStable
                && now.highWatermark() >= highWatermark
                && now.logEndOffset() >= end;
        // without arguments, so that a step allocates nothing
        Invariant.check(ordered, "the offsets of a leader are out of order");
        Invariant.check(rising, "an offset of a leader has fallen");
        logStart = now.logStartOffset();
        lastStable = now.lastStableOffset();
        highWatermark = now.highWatermark();
        end = now.logEndOffset();
    }
}
