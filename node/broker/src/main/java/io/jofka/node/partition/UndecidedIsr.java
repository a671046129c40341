package io.jofka.node.partition;

import java.util.Set;

/**
 * In-sync replicas that a leader has proposed without knowing the decision. The controller may still commit them, until
 * the partition has a newer epoch.
 */
public record UndecidedIsr(int leaderEpoch, int partitionEpoch, Set<Integer> replicas) {
    public static final UndecidedIsr NONE = new UndecidedIsr(-1, -1, Set.of());

    /** The replicas if the partition still has these epochs, otherwise none. */
    public Set<Integer> in(int currentLeaderEpoch, int currentPartitionEpoch) {
        return leaderEpoch == currentLeaderEpoch && partitionEpoch == currentPartitionEpoch ? replicas : Set.of();
    }
}
