package io.jofka.node.partition;

import java.util.Set;

/**
 * The replicas of a partition as the controller has committed them.
 *
 * @param adding replicas that a reassignment adds, and that the partition does not need until it ends (KIP-455)
 */
public record CommittedReplicas(int partitionEpoch, Set<Integer> isr, Set<Integer> replicas, Set<Integer> adding) {
    /** For a partition that is not being reassigned. */
    public CommittedReplicas(int partitionEpoch, Set<Integer> isr, Set<Integer> replicas) {
        this(partitionEpoch, isr, replicas, Set.of());
    }
}
