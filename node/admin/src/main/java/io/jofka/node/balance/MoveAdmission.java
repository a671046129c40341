package io.jofka.node.balance;

import io.jofka.node.balance.plan.PlannedMove;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets a replica move only to a broker that has room for it and can serve it. Confined to the balancer's thread. */
final class MoveAdmission {
    private static final long CHECK_MS = 10_000;

    record IncomingReplica(TopicPartition partition, int node) {}

    /**
     * What a plan must avoid. Immutable.
     *
     * @param full brokers whose disks are beyond the limit
     * @param tooLarge replicas that would take their broker beyond it
     */
    record Limits(Set<Integer> full, Set<Integer> withoutStore, Set<IncomingReplica> tooLarge) {
        static final Limits NONE = new Limits(Set.of(), Set.of(), Set.of());

        boolean allows(ClusterImage image, TopicPartition partition, int node) {
            return !tooLarge.contains(new IncomingReplica(partition, node))
                    && !(withoutStore.contains(node)
                            && TierTables.activation(image, partition.topicId()).isPresent());
        }
    }

    private final BalancedCluster cluster;
    private final int maxDiskPercent;
    private Limits limits = Limits.NONE;
    private Map<Integer, Long> freeBytes = Map.of();
    private long nextCheckMs;

    MoveAdmission(BalancedCluster cluster, int maxDiskPercent) {
        this.cluster = cluster;
        this.maxDiskPercent = maxDiskPercent;
    }

    Limits limits() {
        return limits;
    }

    /** Asks the brokers again now and then, while there are moves or limits. */
    void refresh(ClusterImage image, boolean hasMoves, long nowMs) {
        if (nowMs < nextCheckMs || (!hasMoves && limits.equals(Limits.NONE))) {
            return;
        }
        nextCheckMs = nowMs + CHECK_MS;
        askBrokers(image);
        Set<IncomingReplica> tooLarge = new HashSet<>(limits.tooLarge());
        tooLarge.removeIf(arrival -> image.partition(arrival.partition())
                .filter(partition -> !partition.replicas().contains(arrival.node()))
                .isEmpty());
        Map<TopicPartition, Long> sizes = cluster.sizes(
                tooLarge.stream().map(IncomingReplica::partition).distinct().toList());
        tooLarge.removeIf(arrival -> !exceeds(sizes.getOrDefault(arrival.partition(), 0L), arrival.node()));
        limits = new Limits(limits.full(), limits.withoutStore(), tooLarge);
    }

    private void askBrokers(ClusterImage image) {
        freeBytes = cluster.freeBytes(image);
        Set<Integer> full =
                freeBytes.keySet().stream().filter(node -> exceeds(0, node)).collect(Collectors.toSet());
        limits = new Limits(full, cluster.brokersWithoutStore(image), limits.tooLarge());
    }

    private boolean exceeds(long bytes, int node) {
        return bytes > freeBytes.getOrDefault(node, Long.MAX_VALUE);
    }

    /** The moves that fit beside the ongoing ones. A move waits while its size or its receiver's space is unknown. */
    List<PlannedMove> admit(ClusterImage image, List<PlannedMove> moves, Map<TopicPartition, PartitionImage> moving) {
        if (moves.isEmpty()) {
            return moves;
        }
        askBrokers(image);
        Map<TopicPartition, Long> sizes =
                cluster.sizes(Stream.concat(moves.stream().map(PlannedMove::id), moving.keySet().stream())
                        .toList());
        Map<Integer, Long> left = new HashMap<>(freeBytes);
        moving.forEach((id, partition) -> reserve(left, partition.adding(), sizes.getOrDefault(id, 0L)));
        Set<IncomingReplica> tooLarge = new HashSet<>(limits.tooLarge());
        List<PlannedMove> admitted = new ArrayList<>();
        for (PlannedMove move : moves) {
            long size = sizes.getOrDefault(move.id(), -1L);
            move.adding().stream()
                    .filter(node -> exceeds(size, node))
                    .forEach(node -> tooLarge.add(new IncomingReplica(move.id(), node)));
            if (move.adding().stream().allMatch(node -> size >= 0 && size <= left.getOrDefault(node, -1L))
                    && move.gaining().allMatch(node -> limits.allows(image, move.id(), node))) {
                reserve(left, move.adding(), size);
                admitted.add(move);
            }
        }
        limits = new Limits(limits.full(), limits.withoutStore(), tooLarge);
        return admitted;
    }

    private static void reserve(Map<Integer, Long> left, List<Integer> nodes, long bytes) {
        nodes.forEach(node -> left.computeIfPresent(node, (_, free) -> free - bytes));
    }

    /** Returns a message for each limit that currently prevents moves. */
    Stream<String> describeLimits(ClusterImage image) {
        return Stream.of(
                        limits.full().stream()
                                .map(id -> "Node " + id + " gets no replicas: its disk is offline or more than "
                                        + maxDiskPercent + " % full"),
                        limits.withoutStore().stream()
                                .map(id -> "Node " + id + " gets no tiered partitions: its object store is not ready"),
                        limits.tooLarge().stream()
                                .flatMap(arrival -> image
                                        .topic(arrival.partition().topicId())
                                        .stream()
                                        .map(topic -> topic.name() + "-"
                                                + arrival.partition().partition() + " does not fit on node "
                                                + arrival.node() + ": its disk would be more than " + maxDiskPercent
                                                + " % full")))
                .flatMap(Function.identity());
    }
}
