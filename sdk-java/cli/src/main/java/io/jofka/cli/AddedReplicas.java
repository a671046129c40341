package io.jofka.cli;

import io.jofka.api.model.Node;
import io.jofka.api.model.Partition;
import io.jofka.api.model.Replica;
import io.jofka.api.model.ReplicaMove;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the nodes for more replicas of a topic: first in other racks, then those with the fewest replicas. */
final class AddedReplicas {
    private AddedReplicas() {}

    static List<ReplicaMove> plan(String topic, List<Partition> partitions, List<Node> brokers, int wanted) {
        List<Node> online = brokers.stream()
                .filter(node -> !node.fenced() && !node.draining())
                .toList();
        Map<Integer, Integer> added = new HashMap<>();
        List<ReplicaMove> moves = new ArrayList<>();
        for (Partition partition : partitions) {
            List<Integer> replicas = new ArrayList<>(
                    partition.replicas().stream().map(Replica::node).toList());
            int before = replicas.size();
            while (replicas.size() < wanted) {
                Set<String> racks = brokers.stream()
                        .filter(node -> replicas.contains(node.id()))
                        .map(node -> String.valueOf(node.rack()))
                        .collect(Collectors.toSet());
                int next = online.stream()
                        .filter(node -> !replicas.contains(node.id()))
                        .min(Comparator.<Node, Boolean>comparing(node -> racks.contains(String.valueOf(node.rack())))
                                .thenComparingInt(node -> node.replicas() + added.getOrDefault(node.id(), 0)))
                        .orElseThrow(() -> new IllegalArgumentException(
                                wanted + " replicas need as many brokers; " + online.size() + " are online"))
                        .id();
                replicas.add(next);
                added.merge(next, 1, Integer::sum);
            }
            if (replicas.size() > before) {
                moves.add(new ReplicaMove(topic, partition.partition(), replicas));
            }
        }
        Usage.rejectIf(moves.isEmpty(), topic + " has at least " + NumberFormat.of(wanted, "replica") + " already");
        return moves;
    }
}
