package io.jofka.node.balance.plan;

import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.stream.Stream;

/** The replicas of a partition before and after a move, preferred leader first. */
public record PlannedMove(String topic, TopicPartition id, List<Integer> from, List<Integer> to, Reason reason) {
    /** The most urgent one first. */
    public enum Reason {
        REPLACE,
        RACK,
        SPREAD,
        LEADER
    }

    public List<Integer> adding() {
        return to.stream().filter(node -> !from.contains(node)).toList();
    }

    public List<Integer> removing() {
        return from.stream().filter(node -> !to.contains(node)).toList();
    }

    /** The nodes that get a replica, or become the preferred leader. */
    public Stream<Integer> gaining() {
        return to.stream()
                .filter(node -> !from.contains(node) || (node.equals(to.getFirst()) && !node.equals(from.getFirst())));
    }
}
