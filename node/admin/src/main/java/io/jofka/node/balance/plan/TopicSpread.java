package io.jofka.node.balance.plan;

import io.jofka.node.balance.plan.Placement.Host;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;

/** Evens out either the replicas or the preferred leaders of one topic. Confined to one step of a plan. */
final class TopicSpread {
    private final List<Placement> partitions;
    private final boolean leaders;
    private final List<Host> usable;
    private final int[] totals;
    private final int[] counts;

    /** The partitions that count for each node. */
    private final Map<Integer, BitSet> held = new HashMap<>();

    /** Pairs of nodes between which nothing could move. Racks rule out most pairs, and each search is linear. */
    private final BitSet blocked = new BitSet();

    /** Searches continue after the last hit, so that they do not pass the same unsuitable partitions each time. */
    private int cursor;

    /** @param totals of all topics by node; kept up to date */
    TopicSpread(List<Placement> partitions, boolean leaders, List<Host> usable, int[] totals) {
        this.partitions = partitions;
        this.leaders = leaders;
        this.usable = usable;
        this.totals = totals;
        this.counts = new int[totals.length];
        for (int number = 0; number < partitions.size(); number++) {
            Host[] hosts = partitions.get(number).hosts;
            for (int i = 0; i < (leaders ? 1 : hosts.length); i++) {
                counts[hosts[i].index()]++;
                held(hosts[i]).set(number);
            }
        }
    }

    /** Orders nodes by their share of this topic, then of all topics. */
    Comparator<Host> byLoad() {
        return Comparator.comparingInt(this::count).thenComparingInt(this::total);
    }

    /** Moves until no node can pass anything to a node that has at least two fewer of this topic. */
    void evenOut() {
        while (tryMoveChain()) {
            while (tryMoveChain()) {
                // each round lowers the sum of the squared counts
            }
            blocked.clear();
        }
    }

    private boolean tryMoveChain() {
        IntSummaryStatistics range = usable.stream().mapToInt(this::count).summaryStatistics();
        if (range.getMax() - range.getMin() < 2) {
            return false;
        }
        List<Host> sorted = usable.stream().sorted(byLoad()).toList();
        Map<Host, Host> reachedFrom = new HashMap<>();
        for (Host source : sorted.reversed()) {
            if (count(source) - range.getMin() >= 2
                    && reachedFrom.putIfAbsent(source, source) == null
                    && tryChainFrom(source, sorted, reachedFrom)) {
                return true;
            }
        }
        return false;
    }

    /** Searches breadth first for the shortest chain of moves: racks and pins may rule out a direct one. */
    private boolean tryChainFrom(Host source, List<Host> sorted, Map<Host, Host> reachedFrom) {
        Deque<Host> queue = new ArrayDeque<>(List.of(source));
        while (!queue.isEmpty()) {
            Host from = queue.remove();
            for (Host to : sorted) {
                if (!reachedFrom.containsKey(to) && find(from, to) >= 0) {
                    reachedFrom.put(to, from);
                    if (count(source) - count(to) >= 2) {
                        return applyChain(to, reachedFrom);
                    }
                    queue.add(to);
                }
            }
        }
        return false;
    }

    /** The last move comes first, so a chain that breaks leaves the topic no less even. */
    private boolean applyChain(Host to, Map<Host, Host> reachedFrom) {
        Host from = reachedFrom.getOrDefault(to, to);
        return from.equals(to) || (tryMove(from, to) && applyChain(from, reachedFrom));
    }

    /**
     * Makes the totals more even by moves that leave this topic as even as it is. Returns whether anything moved.
     *
     * @param above only nodes with a higher total give
     * @param below only nodes with a lower total receive
     * @param gap the smallest difference of totals that is worth a move
     */
    boolean evenTotals(double above, double below, int gap) {
        boolean moved = false;
        Comparator<Host> byTotal = Comparator.comparingInt(this::total);
        List<Host> givers = usable.stream()
                .filter(host -> count(host) > 0 && total(host) > above)
                .sorted(byTotal.reversed())
                .toList();
        for (Host from : givers) {
            moved |= usable.stream()
                    .filter(to -> total(to) < below && total(from) - total(to) >= gap && count(from) > count(to))
                    .sorted(byTotal)
                    .anyMatch(to -> tryMove(from, to));
        }
        return moved;
    }

    private boolean tryMove(Host from, Host to) {
        int number = find(from, to);
        if (number >= 0) {
            move(number, from, to);
        }
        return number >= 0;
    }

    /** The number of a partition that can move, or -1. */
    private int find(Host from, Host to) {
        int pair = from.index() * totals.length + to.index();
        if (blocked.get(pair)) {
            return -1;
        }
        BitSet candidates = held(from);
        for (int left = count(from); left > 0; left--) {
            int next = candidates.nextSetBit(cursor);
            cursor = next < 0 ? candidates.nextSetBit(0) : next;
            Placement partition = partitions.get(cursor);
            boolean fits = leaders
                    ? partition.acceptsAsLeader(to)
                    : partition.accepts(to) && partition.rackGain(from, to) >= 0;
            if (partition.movable && fits) {
                return cursor;
            }
            cursor++;
        }
        blocked.set(pair);
        return -1;
    }

    void move(int number, Host from, Host to) {
        Placement partition = partitions.get(number);
        int position = partition.position(from);
        if (leaders) {
            partition.hosts[partition.position(to)] = from;
        }
        partition.hosts[position] = to;
        held(from).clear(number);
        held(to).set(number);
        counts[from.index()]--;
        totals[from.index()]--;
        counts[to.index()]++;
        totals[to.index()]++;
        cursor = number + 1;
    }

    private BitSet held(Host host) {
        return held.computeIfAbsent(host.index(), _ -> new BitSet());
    }

    private int count(Host host) {
        return counts[host.index()];
    }

    private int total(Host host) {
        return totals[host.index()];
    }
}
