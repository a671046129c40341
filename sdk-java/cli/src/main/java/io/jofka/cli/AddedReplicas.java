package io.jofka.cli;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Node;
import io.jofka.api.model.Partition;
import io.jofka.api.model.ReassignmentPage;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.Replica;
import io.jofka.api.model.ReplicaMove;
import io.jofka.sdk.admin.ReassignmentAdmin;
import io.jofka.sdk.error.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds replicas to a topic: first in other racks, then on the nodes with the fewest replicas. */
record AddedReplicas(Main main) {
    /** Starts the moves, and returns them. */
    ReassignmentPage add(String topic, int replicas, boolean dryRun) {
        List<Partition> partitions = main.admin().topics().partitions(topic);
        ReassignmentSpec spec =
                new ReassignmentSpec(null, null, plan(topic, partitions, brokers(), replicas), null, null);
        ReassignmentAdmin moves = main.admin().reassignments();
        if (dryRun) {
            return moves.plan(spec);
        }
        // moves pin their partitions, but the user has not chosen these nodes
        List<Integer> before = pinned(topic);
        ReassignmentPage started = moves.create(spec);
        pinned(topic).stream()
                .filter(partition -> !before.contains(partition))
                .forEach(partition -> moves.release(topic, partition));
        return started;
    }

    /** Empty if the user may not see them. */
    List<Node> brokers() {
        try {
            return main.admin().nodes().list().items().stream()
                    .filter(node -> node.roles().contains("broker") && !node.decommissioning())
                    .toList();
        } catch (ProblemException e) {
            if (e.is(Fault.FORBIDDEN) || e.is(Fault.UNAUTHENTICATED)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Empty on nodes of a version without pins. */
    private List<Integer> pinned(String topic) {
        try {
            return main.admin().reassignments().pins().stream()
                    .filter(pins -> pins.topic().equals(topic))
                    .flatMap(pins -> pins.partitions().stream())
                    .toList();
        } catch (ProblemException e) {
            if (e.is(Fault.NOT_FOUND)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Those that can get replicas now. */
    static List<Node> online(List<Node> brokers) {
        return brokers.stream()
                .filter(node -> !node.fenced() && !node.draining())
                .toList();
    }

    static List<ReplicaMove> plan(String topic, List<Partition> partitions, List<Node> brokers, int wanted) {
        List<Node> online = online(brokers);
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
