package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plans the moves that empty a node. Each replica goes to another rack if possible, and there to the node with the fewest
 * replicas. The same image gives the same plan. Pure; confined to one plan.
 */
public final class ReassignmentPlanner {
    /** The planned replicas of a partition. */
    public record Step(String topic, int partition, List<Integer> replicas) {}

    /**
     * State of a node that is being emptied.
     *
     * @param steps moves to start
     * @param held partitions that have a replica on the node
     * @param moving how many of these are being moved
     * @param stuck how many of these no other node can take
     * @param firstStuck name of the first of these
     * @param waitsFor what keeps partitions on the node, as a sentence: a node that must return, or an operator's
     *     decision
     */
    public record DecommissionPlan(
            List<Step> steps,
            int held,
            int moving,
            int stuck,
            Optional<String> firstStuck,
            Optional<String> waitsFor) {}

    private final Map<Integer, NodeImage> usable = new HashMap<>();
    private final List<Integer> order;
    private final Map<Integer, Integer> replicas = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();

    private ReassignmentPlanner(ClusterImage image) {
        image.nodes().stream().filter(NodeImage::isUsable).forEach(node -> usable.put(node.id(), node));
        order = usable.keySet().stream().sorted().toList();
        for (TopicImage topic : image.topics()) {
            topic.partitions().forEach(partition -> count(partition.target(), 1));
        }
    }

    private void count(List<Integer> nodes, int sign) {
        nodes.forEach(node -> replicas.merge(node, sign, Integer::sum));
    }

    private int replicas(int node) {
        return replicas.getOrDefault(node, 0);
    }

    private static List<Integer> replaced(List<Integer> nodes, int from, int to) {
        return nodes.stream().map(node -> node == from ? to : node).toList();
    }

    private int racks(List<Integer> nodes) {
        Set<String> racks = new HashSet<>();
        for (int node : nodes) {
            NodeImage known = usable.get(node);
            racks.add(known == null || known.rack().isEmpty() ? "node " + node : "rack " + known.rack());
        }
        return racks.size();
    }

    /**
     * Plans to empty a node, with at most {@code max} partitions. A move to a node that is gone or is being
     * decommissioned gets a new target.
     *
     * @param gone nodes that are not expected to return
     */
    public static DecommissionPlan planDecommission(ClusterImage image, int node, int max, Set<Integer> gone) {
        ReassignmentPlanner plan = new ReassignmentPlanner(image);
        Predicate<Integer> lost = to -> to == node
                || gone.contains(to)
                || image.node(to).filter(known -> !known.decommissioning()).isEmpty();
        int held = 0;
        int moving = 0;
        int stuck = 0;
        Optional<String> first = Optional.empty();
        Optional<String> waitsFor = Optional.empty();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                if (!partition.replicas().contains(node)) {
                    continue;
                }
                held++;
                String name = topic.name() + "-" + partition.partition();
                if (partition.leader() < 0) {
                    waitsFor = waitsFor.or(
                            () -> Optional.of(name + " has no leader: none of its in-sync replicas, on nodes "
                                    + partition.isr() + ", is running"));
                }
                List<Integer> target = partition.target();
                boolean allLeave = target.stream().allMatch(lost);
                // a move that has all its new replicas waits for the old ones of its target
                List<Integer> awaited = partition.isr().containsAll(partition.adding())
                        ? PartitionDraft.without(target, partition.isr())
                        : partition.adding();
                if (partition.isMoving()
                        && !allLeave
                        && Stream.concat(partition.adding().stream(), awaited.stream())
                                .noneMatch(lost)) {
                    moving += partition.removing().contains(node) ? 1 : 0;
                    waitsFor = waitsFor.or(() -> findFenced(image, awaited)
                            .map(to -> name + " is being copied to node " + to + ", which is not running"));
                    continue;
                }
                Predicate<Integer> mustLeave = id -> id == node
                        || (lost.test(id) && (allLeave || partition.adding().contains(id)));
                Predicate<Integer> blocksMove = lost.and(id -> partition.isMoving() && awaited.contains(id));
                Optional<List<Integer>> next = plan.without(target, mustLeave.or(blocksMove))
                        .or(() -> plan.without(target, mustLeave).filter(nodes -> !nodes.equals(target)));
                if (next.isEmpty()) {
                    stuck++;
                    first = first.or(() -> Optional.of(name));
                } else if (plan.steps.size() < max) {
                    plan.count(target, -1);
                    plan.count(next.get(), 1);
                    plan.steps.add(new Step(topic.name(), partition.partition(), next.get()));
                }
            }
        }
        return new DecommissionPlan(List.copyOf(plan.steps), held, moving, stuck, first, waitsFor);
    }

    private static Optional<Integer> findFenced(ClusterImage image, List<Integer> nodes) {
        return nodes.stream()
                .filter(to -> image.node(to).filter(NodeImage::fenced).isPresent())
                .findFirst();
    }

    /** Replaces the leaving nodes by others; empty if there are not enough. */
    private Optional<List<Integer>> without(List<Integer> nodes, Predicate<Integer> leaving) {
        List<Integer> next = nodes;
        for (int node : nodes) {
            if (leaving.test(node)) {
                Optional<Integer> other = substitute(next, nodes, node);
                if (other.isEmpty()) {
                    return Optional.empty();
                }
                next = replaced(next, node, other.get());
            }
        }
        return Optional.of(next);
    }

    /** Prefers another rack, then the node with the fewest replicas. */
    private Optional<Integer> substitute(List<Integer> nodes, List<Integer> before, int leaving) {
        return order.stream()
                .filter(node -> !nodes.contains(node) && !before.contains(node))
                .min(Comparator.<Integer>comparingInt(node -> -racks(replaced(nodes, leaving, node)))
                        .thenComparingInt(this::replicas)
                        .thenComparingInt(node -> node));
    }
}
