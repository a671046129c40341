package io.jofka.node.metadata;

import java.util.List;

/**
 * A partition: the node ids of its replicas in order of preference, those in sync, and the eligible leaders outside the
 * ISR (KIP-966). {@code leader} is -1 if there is none. {@code leaderEpoch} rises with every leadership, {@code
 * partitionEpoch} with every change. While replicas move (KIP-455), {@code adding} and {@code removing} are those of
 * the {@code replicas} that are being added and removed.
 */
public record PartitionImage(
        int partition,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> eligible,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> adding,
        List<Integer> removing) {
    /** A partition whose replicas are not moving. */
    public PartitionImage(
            int partition,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> eligible,
            int leader,
            int leaderEpoch,
            int partitionEpoch) {
        this(partition, replicas, isr, eligible, leader, leaderEpoch, partitionEpoch, List.of(), List.of());
    }

    /** The replicas once the current move, if any, is complete. */
    public List<Integer> target() {
        return removing.isEmpty()
                ? replicas
                : replicas.stream().filter(node -> !removing.contains(node)).toList();
    }

    public PartitionImage inEpoch(int epoch) {
        return new PartitionImage(
                partition, replicas, isr, eligible, leader, epoch, partitionEpoch + 1, adding, removing);
    }

    public boolean isMoving() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Whether the replica has all committed records, and may therefore lead. */
    public boolean isElectable(int node) {
        return isr.contains(node) || eligible.contains(node);
    }
}
