package io.jofka.streams.engine;

/**
 * How the time of a task advances.
 *
 * @param idleMs a partition without records for this long is idle
 * @param aheadMs how far ahead of the clock a record may be to move time
 * @param followsClock whether an idle partition follows the clock, rather than the events of other partitions
 */
public record TimeSettings(long idleMs, long aheadMs, boolean followsClock) {
    public static final TimeSettings DEFAULTS = new TimeSettings(1_000, 60_000, false);
}
