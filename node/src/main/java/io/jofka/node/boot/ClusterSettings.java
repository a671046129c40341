package io.jofka.node.boot;

import io.jofka.node.consensus.RaftConfig;
import io.jofka.node.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings that define this node's cluster and its roles there.
 *
 * @param id name of the cluster; empty for a single node, which generates one at its first start
 * @param controllers the nodes that vote on the metadata, by id; for a single node only itself
 * @param controller whether this node is one of them
 * @param broker whether this node hosts partitions
 */
record ClusterSettings(String id, Map<Integer, Peer> controllers, boolean controller, boolean broker) {
    /** Host and internal port of a node. */
    record Peer(String host, int port) {}

    private static final Pattern PEER = Pattern.compile("(\\d{1,9})@(\\[[0-9a-fA-F:.]+]|[^:@\\s]+):(\\d{1,5})");
    private static final Set<String> ROLES = Set.of("auto", "both", "broker", "controller");
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /** @throws Settings.BadSettings with all settings that contradict each other */
    static ClusterSettings of(Settings settings) {
        List<String> faults = new ArrayList<>();
        int self = settings.integer("server.node-id");
        String roles = settings.text("server.roles");
        String id = settings.text("jofka.cluster.id");
        String text = settings.text("server.cluster.peers").strip();
        Map<Integer, Peer> peers = new TreeMap<>();
        for (String part : text.isEmpty() ? new String[0] : text.split(",")) {
            peer(part.strip(), peers).ifPresent(faults::add);
        }
        boolean alone = peers.isEmpty() || (peers.size() == 1 && peers.containsKey(self));
        boolean controller = peers.isEmpty() || peers.containsKey(self);
        boolean saysController = roles.equals("auto") ? controller : !roles.equals("broker");
        if (!ROLES.contains(roles)) {
            faults.add("server.roles=" + roles + " must be auto, both, broker or controller");
        } else if (saysController != controller) {
            faults.add(
                    controller
                            ? "server.roles=broker, but server.cluster.peers names node " + self
                                    + " as a controller, or is empty"
                            : "server.roles=" + roles + ", but server.cluster.peers does not name node " + self);
        }
        if (peers.size() > RaftConfig.MAX_VOTERS) {
            faults.add("server.cluster.peers names " + peers.size() + " controllers; there can be at most "
                    + RaftConfig.MAX_VOTERS);
        }
        if (!alone && id.isEmpty()) {
            faults.add("jofka.cluster.id must be set, to the same value on all nodes, if the cluster has several");
        }
        if (!peers.isEmpty() && settings.brokerConfigs().containsKey("min.insync.replicas")) {
            faults.add("min.insync.replicas must be the same on all nodes of a cluster and cannot be set when a node"
                    + " starts: use ./jofka config set --all-nodes min.insync.replicas=NUMBER, or set it on each"
                    + " topic");
        }
        if (!id.isEmpty() && !ID.matcher(id).matches()) {
            faults.add("jofka.cluster.id=" + id + " must be 1 to 64 letters, digits, dots, dashes or underscores");
        }
        if (!faults.isEmpty()) {
            throw new Settings.BadSettings(faults);
        }
        Map<Integer, Peer> controllers = peers.isEmpty()
                ? Map.of(self, new Peer(settings.text("server.address"), settings.integer("jofka.peer.port")))
                : Map.copyOf(peers);
        return new ClusterSettings(id, controllers, controller, !roles.equals("controller"));
    }

    private static Optional<String> peer(String text, Map<Integer, Peer> into) {
        Matcher match = PEER.matcher(text);
        if (!match.matches()) {
            return Optional.of("server.cluster.peers: '" + text + "' is not of the form id@host:port");
        }
        int port = Integer.parseInt(match.group(3));
        if (port < 1 || port > 65_534) {
            return Optional.of(
                    "server.cluster.peers: '" + text + "' has no port between 1 and 65534 (the next port is used too)");
        }
        String host = match.group(2).replaceAll("[\\[\\]]", "");
        return into.put(Integer.parseInt(match.group(1)), new Peer(host, port)) == null
                ? Optional.empty()
                : Optional.of("server.cluster.peers names node " + match.group(1) + " twice");
    }

    /** Whether there are no other nodes to talk to. */
    boolean isAlone(int self) {
        return controllers.size() == 1 && controllers.containsKey(self) && id.isEmpty();
    }

    List<Integer> voters() {
        return controllers.keySet().stream().sorted().toList();
    }
}
