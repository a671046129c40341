package io.jofka.node.partition;

import io.jofka.node.common.Invariant;
import java.util.List;
import java.util.Set;

/**
 * The log of a {@link LeaderMachine} at the start of the leadership.
 *
 * @param highWatermark the last one known, at most {@code end}
 * @param undecidedIsr replicas that this node has proposed before in the same epochs
 * @param ended transactions whose markers are not below the high watermark
 */
public record LeaderStart(
        int epoch,
        long logStart,
        long end,
        long flushed,
        long highWatermark,
        Set<Integer> undecidedIsr,
        List<EndedTransaction> ended) {
    public LeaderStart {
        Invariant.check(
                logStart <= end && flushed <= end && highWatermark <= end,
                "inconsistent initial state of a leader: start %s, flushed %s, high watermark %s, end %s",
                logStart,
                flushed,
                highWatermark,
                end);
    }
}
