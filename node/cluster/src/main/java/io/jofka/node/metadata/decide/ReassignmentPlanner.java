package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Plans moves of replicas that spread replicas and leaders evenly over all usable nodes, or that empty a node. Greedy:
 * each step moves one replica from the fullest node that it can leave to the emptiest that can take it. Finally the
 * order of replicas is changed, which moves no data. A partition never spans fewer racks than before, and one that is
 * already moving is left alone. The same image gives the same plan. Pure; confined to one plan.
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
    public record Leaving(
            List<Step> steps,
            int held,
            int moving,
            int stuck,
            Optional<String> firstStuck,
            Optional<String> waitsFor) {}

    private record Key(String topic, int partition) {}

    private final Map<Integer, NodeImage> usable = new HashMap<>();
    private final List<Integer> order;
    private final Map<Integer, Integer> replicas = new HashMap<>();
    private final Map<Integer, Integer> preferred = new HashMap<>();
    private final Map<Integer, Set<Key>> held = new HashMap<>();
    private final Map<Key, List<Integer>> now = new HashMap<>();
    private final Set<Key> changed = new LinkedHashSet<>();

    private ReassignmentPlanner(ClusterImage image, Predicate<TopicImage> wanted) {
        image.nodes().stream().filter(NodeImage::isUsable).forEach(node -> usable.put(node.id(), node));
        order = usable.keySet().stream().sorted().toList();
        for (TopicImage topic : image.topics()) {
            boolean may = wanted.test(topic);
            for (PartitionImage partition : topic.partitions()) {
                List<Integer> target = PartitionDraft.without(partition.replicas(), partition.removing());
                count(target, 1);
                if (may && !partition.isMoving()) {
                    Key key = new Key(topic.name(), partition.partition());
                    now.put(key, target);
                    target.forEach(node -> held.computeIfAbsent(node, _ -> new LinkedHashSet<>())
                            .add(key));
                }
            }
        }
    }

    private void count(List<Integer> nodes, int sign) {
        for (int i = 0; i < nodes.size(); i++) {
            replicas.merge(nodes.get(i), sign, Integer::sum);
            if (i == 0) {
                preferred.merge(nodes.get(i), sign, Integer::sum);
            }
        }
    }

    private int replicas(int node) {
        return replicas.getOrDefault(node, 0);
    }

    private int preferred(int node) {
        return preferred.getOrDefault(node, 0);
    }

    private List<Integer> at(Key key) {
        return now.getOrDefault(key, List.of());
    }

    private void change(Key key, List<Integer> next) {
        List<Integer> before = at(key);
        count(before, -1);
        count(next, 1);
        before.forEach(node -> held.getOrDefault(node, new HashSet<>()).remove(key));
        next.forEach(
                node -> held.computeIfAbsent(node, _ -> new LinkedHashSet<>()).add(key));
        now.put(key, List.copyOf(next));
        changed.add(key);
    }

    private List<Step> steps() {
        return changed.stream()
                .map(key -> new Step(key.topic(), key.partition(), at(key)))
                .toList();
    }

    /** Changes at most {@code max} partitions, all of them in {@code wanted} topics; the load of all topics counts. */
    public static List<Step> plan(ClusterImage image, Predicate<TopicImage> wanted, int max) {
        ReassignmentPlanner plan = new ReassignmentPlanner(image, wanted);
        while (plan.changed.size() < max && plan.spreadReplicas()) {
            // one replica per round
        }
        while (plan.changed.size() < max && plan.spreadLeaders()) {
            // one leader per round
        }
        return plan.steps();
    }

    private boolean spreadReplicas() {
        List<Integer> byLoad = order.stream()
                .sorted(Comparator.comparingInt(this::replicas).thenComparingInt(id -> id))
                .toList();
        for (int full : byLoad.reversed()) {
            for (int empty : byLoad) {
                if (replicas(full) - replicas(empty) < 2) {
                    break;
                }
                Optional<Key> key = leaving(full, empty);
                if (key.isPresent()) {
                    change(key.get(), replaced(at(key.get()), full, empty));
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * A partition with a replica that can move from {@code full} to {@code empty}, preferably a leader if {@code full}
     * leads more.
     */
    private Optional<Key> leaving(int full, int empty) {
        boolean leadsMore = preferred(full) > preferred(empty);
        Optional<Key> other = Optional.empty();
        for (Key key : held.getOrDefault(full, Set.of())) {
            List<Integer> nodes = at(key);
            if (!nodes.contains(empty) && racks(replaced(nodes, full, empty)) >= racks(nodes)) {
                if ((nodes.getFirst() == full) == leadsMore) {
                    return Optional.of(key);
                }
                other = other.or(() -> Optional.of(key));
            }
        }
        return other;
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

    private boolean spreadLeaders() {
        List<Integer> byLeaders = order.stream()
                .sorted(Comparator.comparingInt(this::preferred).thenComparingInt(id -> id))
                .toList();
        for (int much : byLeaders.reversed()) {
            for (int little : byLeaders) {
                if (preferred(much) - preferred(little) < 2) {
                    break;
                }
                for (Key key : held.getOrDefault(much, Set.of())) {
                    List<Integer> nodes = at(key);
                    if (nodes.getFirst() == much && nodes.contains(little)) {
                        List<Integer> next = new ArrayList<>(nodes);
                        next.set(nodes.indexOf(little), much);
                        next.set(0, little);
                        change(key, next);
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /**
     * Plans to empty a node, with at most {@code max} partitions. A move to a node that is gone or is being
     * decommissioned gets a new target.
     *
     * @param gone nodes that are not expected to return
     */
    public static Leaving leave(ClusterImage image, int node, int max, Set<Integer> gone) {
        ReassignmentPlanner plan = new ReassignmentPlanner(image, topic -> true);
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
                List<Integer> target = PartitionDraft.without(partition.replicas(), partition.removing());
                boolean allLeave = target.stream().allMatch(lost);
                if (partition.isMoving()
                        && !allLeave
                        && partition.adding().stream().noneMatch(lost)) {
                    moving += partition.removing().contains(node) ? 1 : 0;
                    waitsFor = waitsFor.or(() -> silent(image, partition)
                            .map(to -> name + " is being copied to node " + to + ", which is not running"));
                    continue;
                }
                Optional<List<Integer>> next = plan.without(
                        target,
                        id -> id == node
                                || (lost.test(id)
                                        && (allLeave || partition.adding().contains(id))));
                if (next.isEmpty()) {
                    stuck++;
                    first = first.or(() -> Optional.of(name));
                } else if (plan.changed.size() < max) {
                    Key key = new Key(topic.name(), partition.partition());
                    plan.now.put(key, target);
                    plan.change(key, next.get());
                }
            }
        }
        return new Leaving(plan.steps(), held, moving, stuck, first, waitsFor);
    }

    private static Optional<Integer> silent(ClusterImage image, PartitionImage partition) {
        return partition.adding().stream()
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
