package io.jofka.node.shard;

/**
 * The current time, from two clocks.
 *
 * @param ms monotonic, with any origin that is not in the future: for deadlines, which must not move when the system
 *     clock is set
 * @param wallMs since the Unix epoch: for stored times, which other coordinators compare with their own clocks
 */
public record ClockReading(long ms, long wallMs) {
    /** Uses the same time for both clocks. */
    public static ClockReading of(long wallMs) {
        return new ClockReading(wallMs, wallMs);
    }
}
