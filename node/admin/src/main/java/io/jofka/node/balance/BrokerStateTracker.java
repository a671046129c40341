package io.jofka.node.balance;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.NodeImage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows since when each broker has been in its state. Standby controllers keep track too, so an election does not restart the wait for a
 * lost broker. Confined to the balancer's thread.
 */
final class BrokerStateTracker {
    private record Seen(NodeImage node, long sinceMs) {}

    private final Map<Integer, Seen> brokers = new TreeMap<>();
    private final BalanceConfig config;
    private long nowMs;

    BrokerStateTracker(BalanceConfig config) {
        this.config = config;
    }

    void observe(ClusterImage image, long atMs) {
        nowMs = atMs;
        brokers.values().removeIf(seen -> !image.node(seen.node().id()).equals(Optional.of(seen.node())));
        image.nodes().stream()
                .filter(NodeImage::broker)
                .forEach(node -> brokers.putIfAbsent(node.id(), new Seen(node, atMs)));
    }

    /** The brokers to replace. A draining broker is under maintenance, or is being decommissioned. */
    Set<Integer> lostBrokers() {
        return brokers.values().stream()
                .filter(seen -> seen.node().fenced()
                        && !seen.node().draining()
                        && nowMs - seen.sinceMs() >= config.replaceAfterMs())
                .map(seen -> seen.node().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Why nothing may move.
     *
     * @param holders the nodes that have replicas
     */
    Optional<String> reasonToPauseAll(ClusterImage image, Set<Integer> holders) {
        List<NodeImage> members = members(holders).map(Seen::node).toList();
        long offline = members.stream().filter(NodeImage::fenced).count();
        if (offline > 0 && 2 * offline >= members.size()) {
            return Optional.of("At least half of the brokers are offline");
        }
        Set<Integer> gone = lostBrokers();
        return image.nodes().stream()
                .filter(node -> node.metadataLevel() < MetadataLevel.SUPPORTED
                        && (node.controller() || !gone.contains(node.id())))
                .findFirst()
                .map(node -> "Node " + node.id() + " has not been upgraded");
    }

    /** Returns why load balancing must wait, if it must. Lost replicas may still be replaced. */
    Optional<String> reasonToPauseSpreading(Set<Integer> holders) {
        Set<Integer> gone = lostBrokers();
        return members(holders)
                .filter(seen -> seen.node().isUsable()
                        ? nowMs - seen.sinceMs() < config.settleMs()
                        : holders.contains(seen.node().id())
                                && !gone.contains(seen.node().id()))
                .map(Seen::node)
                .min(Comparator.comparing(NodeImage::isUsable))
                .map(node -> "Node " + node.id() + " " + state(node));
    }

    private Stream<Seen> members(Set<Integer> holders) {
        return brokers.values().stream()
                .filter(seen ->
                        !seen.node().fenced() || holders.contains(seen.node().id()));
    }

    private String state(NodeImage node) {
        if (node.draining()) {
            return node.decommissioning() ? "is being decommissioned" : "is drained";
        }
        return node.fenced()
                ? "is offline, and counts as gone after " + config.replaceAfterMs() / 1_000 + " s"
                : "came online less than " + Math.ceilDiv(config.settleMs(), 1_000) + " s ago";
    }
}
