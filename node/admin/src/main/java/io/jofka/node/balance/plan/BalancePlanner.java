package io.jofka.node.balance.plan;

import io.jofka.node.balance.plan.Placement.Host;
import io.jofka.node.balance.plan.PlannedMove.Reason;
import io.jofka.node.broker.InternalTopic;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Plans, in this order: missing replicas of internal topics, replacements for replicas on nodes that are gone, more racks for each partition, even replicas of
 * each topic, even totals, and the last two for preferred leaders. No step undoes an earlier one. Pinned partitions stay;
 * ongoing moves count as complete. The same input gives the same plan. Pure; confined to one plan.
 */
public final class BalancePlanner {
    /** The share of their mean by which totals may differ. */
    private static final double TOLERANCE = 0.01;

    /** Totals can need many passes over all topics. After this many topics, the rest is left to the next plan. */
    private static final int MAX_VISITS = 20_000;

    private record Topic(TopicImage image, List<Placement> partitions) {}

    private final Map<Integer, Host> hosts = new TreeMap<>();
    private final List<Host> usable;
    private final List<Topic> topics = new ArrayList<>();
    private final Set<Integer> gone;
    private final BiPredicate<TopicPartition, Integer> allowed;

    private BalancePlanner(
            ClusterImage image, Set<Integer> gone, Set<Integer> closed, BiPredicate<TopicPartition, Integer> allowed) {
        this.gone = gone;
        this.allowed = allowed;
        Map<String, Integer> racks = new HashMap<>();
        for (NodeImage node : image.nodes()) {
            int id = node.id();
            int index = hosts.size();
            int rack =
                    node.rack().isEmpty() || gone.contains(id) ? index : racks.computeIfAbsent(node.rack(), _ -> index);
            hosts.put(id, new Host(id, index, rack, node.isUsable(), node.isUsable() && !closed.contains(id)));
        }
        usable = hosts.values().stream().filter(Host::usable).toList();
    }

    /**
     * Returns at most one move for each partition, the most urgent first.
     *
     * @param gone nodes to replace
     * @param closed nodes that must not get more replicas
     * @param allowed whether a node may get a replica of a partition, or its leadership
     */
    public static List<PlannedMove> plan(
            ClusterImage image, Set<Integer> gone, Set<Integer> closed, BiPredicate<TopicPartition, Integer> allowed) {
        return new BalancePlanner(image, gone, closed, allowed)
                .run(image, id -> BalanceState.pins(image, id), (_, _) -> true);
    }

    /**
     * The plan that an operator asks for. It overrides earlier assignments, but not explicit pins.
     *
     * @param movable the partitions that may move; all count
     */
    public static List<PlannedMove> onRequest(ClusterImage image, BiPredicate<TopicImage, PartitionImage> movable) {
        return new BalancePlanner(image, Set.of(), Set.of(), (_, _) -> true)
                .run(image, id -> BalanceState.explicitPins(image, id), movable);
    }

    private List<PlannedMove> run(
            ClusterImage image, Function<UUID, BitSet> pinsOf, BiPredicate<TopicImage, PartitionImage> movable) {
        if (usable.size() < 2) {
            return List.of();
        }
        load(image, pinsOf, movable);
        topics.stream().filter(topic -> topic.image().internal()).forEach(this::grow);
        spread(false);
        spread(true);
        return moves();
    }

    private void load(
            ClusterImage image, Function<UUID, BitSet> pinsOf, BiPredicate<TopicImage, PartitionImage> movable) {
        for (TopicImage topic : image.topics()) {
            BitSet pins = pinsOf.apply(topic.id());
            List<Placement> partitions = new ArrayList<>(topic.partitions().size());
            for (PartitionImage partition : topic.partitions()) {
                partitions.add(new Placement(
                        partition,
                        partition.target().stream().map(hosts::get).toArray(Host[]::new),
                        !pins.get(partition.partition()) && movable.test(topic, partition),
                        node -> allowed.test(new TopicPartition(topic.id(), partition.partition()), node)));
            }
            topics.add(new Topic(topic, partitions));
        }
        // the newest topics even out the totals: they tend to have the least to copy
        topics.sort(Comparator.comparingLong(topic -> -topic.image().createdIndex()));
    }

    /** Adds replicas to an internal topic that was created when there were fewer brokers. */
    private void grow(Topic topic) {
        int[] added = new int[hosts.size()];
        for (Placement partition : topic.partitions()) {
            if (!partition.movable || !Arrays.stream(partition.hosts).allMatch(Host::usable)) {
                continue;
            }
            for (int count = partition.hosts.length; count < InternalTopic.MAX_REPLICAS; count++) {
                usable.stream()
                        .filter(partition::accepts)
                        .min(Comparator.<Host, Boolean>comparing(host -> partition.sharesRack(host, host))
                                .thenComparingInt(host -> added[host.index()]))
                        .ifPresent(host -> {
                            added[host.index()]++;
                            partition.add(host);
                            partition.reason = Reason.RACK;
                            // it is spread with the next plan, when its leader can hand over to a replica that stays
                            partition.movable = false;
                        });
            }
        }
    }

    private void spread(boolean leaders) {
        int[] totals = new int[hosts.size()];
        for (Topic topic : topics) {
            for (Placement partition : topic.partitions()) {
                for (int i = 0; i < (leaders ? 1 : partition.hosts.length); i++) {
                    totals[partition.hosts[i].index()]++;
                }
            }
        }
        for (Topic topic : topics) {
            TopicSpread spread = new TopicSpread(topic.partitions(), leaders, usable, totals);
            if (!leaders) {
                topic.partitions().stream()
                        .filter(partition -> partition.movable)
                        .forEach(partition -> repair(partition, spread));
            }
            spread.evenOut();
        }
        // first only across the mean, so that no node gives away what it must get back
        double mean = range(totals).getAverage();
        evenTotals(leaders, totals, mean, mean);
        evenTotals(leaders, totals, 0, Double.MAX_VALUE);
    }

    private void evenTotals(boolean leaders, int[] totals, double above, double below) {
        int gap = (int) Math.max(2, range(totals).getAverage() * TOLERANCE);
        boolean moved = true;
        for (int visits = 0;
                moved
                        && visits < MAX_VISITS
                        && range(totals).getMax() - range(totals).getMin() >= gap;
                visits += topics.size()) {
            moved = false;
            for (Topic topic : topics) {
                moved |= new TopicSpread(topic.partitions(), leaders, usable, totals).evenTotals(above, below, gap);
            }
        }
    }

    private IntSummaryStatistics range(int[] totals) {
        return usable.stream().mapToInt(host -> totals[host.index()]).summaryStatistics();
    }

    private void repair(Placement partition, TopicSpread spread) {
        for (Host from : partition.hosts) {
            if (gone.contains(from.id())) {
                // a partition that lacks a replica copies nothing else
                partition.movable = false;
                relocate(partition, from, Reason.REPLACE, spread);
            }
        }
        if (partition.movable && Arrays.stream(partition.hosts).anyMatch(host -> partition.sharesRack(host, host))) {
            Arrays.stream(partition.hosts)
                    .filter(Host::usable)
                    .sorted(spread.byLoad().reversed())
                    .toList()
                    .forEach(from -> relocate(partition, from, Reason.RACK, spread));
        }
    }

    private void relocate(Placement partition, Host from, Reason reason, TopicSpread spread) {
        usable.stream()
                .filter(to -> partition.accepts(to) && (reason == Reason.REPLACE || partition.rackGain(from, to) > 0))
                .min(Comparator.<Host>comparingInt(to -> -partition.rackGain(from, to))
                        .thenComparing(spread.byLoad()))
                .ifPresent(to -> {
                    spread.move(partition.partition.partition(), from, to);
                    partition.reason = reason;
                });
    }

    private List<PlannedMove> moves() {
        List<PlannedMove> moves = new ArrayList<>();
        for (Topic topic : topics) {
            for (Placement planned : topic.partitions()) {
                List<Integer> from = planned.partition.target();
                List<Integer> to = Arrays.stream(planned.hosts).map(Host::id).toList();
                boolean copies = !from.containsAll(to);
                if (copies || !from.getFirst().equals(to.getFirst())) {
                    TopicPartition id = new TopicPartition(topic.image().id(), planned.partition.partition());
                    moves.add(new PlannedMove(
                            topic.image().name(), id, from, to, copies ? planned.reason : Reason.LEADER));
                }
            }
        }
        moves.sort(Comparator.comparing(PlannedMove::reason));
        return moves;
    }
}
