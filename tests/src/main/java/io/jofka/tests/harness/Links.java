package io.jofka.tests.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The network of a cluster, with faults on demand. For each ordered pair of nodes, the connections that the first opens
 * to the second have their own relays, as do the connections of clients. Thread-safe.
 */
public final class Links implements AutoCloseable {
    private record Link(int from, int to) {}

    private final Map<Link, List<Relay>> relays = new HashMap<>();
    private final Map<Link, Integer> ports = new HashMap<>();
    private final Map<Integer, List<Relay>> clients = new HashMap<>();
    private final Set<Integer> nodes;
    private final Set<Integer> unplugged = new HashSet<>();

    /** @param peerPorts the first of the two ports of each node */
    Links(Map<Integer, Integer> peerPorts) {
        nodes = Set.copyOf(peerPorts.keySet());
        peerPorts.forEach((to, behind) -> nodes.stream()
                .filter(from -> from != (int) to)
                .forEach(from -> {
                    int port = Ports.pair();
                    Link link = new Link(from, to);
                    ports.put(link, port);
                    relays.put(link, List.of(new Relay(port, behind), new Relay(port + 1, behind + 1)));
                }));
    }

    /** The addresses of all nodes as one node sees them: through its own relays, if there are any. */
    static String peers(int self, Map<Integer, Integer> ports, @Nullable Links links) {
        return new TreeMap<>(ports)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + "@127.0.0.1:"
                                + (links == null || entry.getKey() == self
                                        ? entry.getValue()
                                        : links.port(self, entry.getKey())))
                        .collect(Collectors.joining(","));
    }

    /** The port at which {@code from} reaches {@code to}. */
    private int port(int from, int to) {
        return java.util.Objects.requireNonNull(ports.get(new Link(from, to)));
    }

    /** Puts a relay for clients in front of a port of the node, and returns the relay's port. */
    synchronized int front(int node, int behind) {
        int port = Ports.free();
        clients.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Relay(port, behind));
        return port;
    }

    /**
     * Breaks all connections from and to a node and refuses new ones, as the end of its process does.
     *
     * @param crash runs when nobody can hear the node any longer, and before it can notice that
     */
    synchronized void unplug(int node, Runnable crash) {
        unplugged.add(node);
        forEachRelay((relay, isPlugged) -> relay.mute(!isPlugged));
        crash.run();
        forEachRelay(Relay::enable);
    }

    synchronized void plugIn(int node) {
        unplugged.remove(node);
        forEachRelay((relay, isPlugged) -> relay.mute(!isPlugged));
        forEachRelay(Relay::enable);
    }

    private void forEachRelay(BiConsumer<Relay, Boolean> withPlug) {
        relays.forEach((link, both) -> both.forEach(
                relay -> withPlug.accept(relay, !unplugged.contains(link.from()) && !unplugged.contains(link.to()))));
        clients.forEach((node, fronts) -> fronts.forEach(relay -> withPlug.accept(relay, !unplugged.contains(node))));
    }

    /** Waits until clients can reach a node that listens. */
    void awaitFronts(int node, Duration deadline) {
        List<Relay> fronts;
        synchronized (this) {
            fronts = List.copyOf(clients.getOrDefault(node, List.of()));
        }
        Await.until(deadline, "the relays listen", () -> fronts.stream().allMatch(Relay::isListening));
    }

    /** Disconnects the node from clients, but not from other nodes. */
    public synchronized void cutClients(int node) {
        clients.getOrDefault(node, List.of()).forEach(relay -> relay.pass(false, false));
    }

    /** Loses 30% of the packets between two nodes. */
    public synchronized void lose(int one, int other) {
        each(one, other).forEach(relay -> relay.lose(true));
        each(other, one).forEach(relay -> relay.lose(true));
    }

    /** Makes all connections of the node, including those of clients, keep breaking in the middle of a transfer. */
    public synchronized void tear(int node) {
        nodes.stream().filter(other -> other != node).forEach(other -> {
            each(node, other).forEach(relay -> relay.tear(true));
            each(other, node).forEach(relay -> relay.tear(true));
        });
        clients.getOrDefault(node, List.of()).forEach(relay -> relay.tear(true));
    }

    /**
     * Holds back everything that {@code from} sends to {@code to}, both requests and responses. The other direction
     * works.
     */
    public synchronized void cutOneWay(int from, int to) {
        each(from, to).forEach(relay -> relay.pass(false, true));
        each(to, from).forEach(relay -> relay.pass(true, false));
    }

    /** Disconnects two nodes. */
    public synchronized void cut(int one, int other) {
        each(one, other).forEach(relay -> relay.pass(false, false));
        each(other, one).forEach(relay -> relay.pass(false, false));
    }

    /** Disconnects the node from all others. */
    public void isolate(int node) {
        nodes.stream().filter(other -> other != node).forEach(other -> cut(node, other));
    }

    /** Disconnects these nodes from the others. */
    public void split(Set<Integer> side) {
        side.forEach(
                node -> nodes.stream().filter(other -> !side.contains(other)).forEach(other -> cut(node, other)));
    }

    /** Delays all traffic between two nodes, in each direction. */
    public synchronized void delay(int one, int other, Duration delay) {
        each(one, other).forEach(relay -> relay.delay(delay));
        each(other, one).forEach(relay -> relay.delay(delay));
    }

    /** Ends all faults. Data that was held back arrives now. */
    public synchronized void heal() {
        all().forEach(relay -> {
            relay.delay(Duration.ZERO);
            relay.lose(false);
            relay.tear(false);
            relay.pass(true, true);
        });
    }

    /** Ends all faults and breaks all connections, including undisturbed ones. */
    public synchronized void healWithNewConnections() {
        all().forEach(Relay::breakConnections);
        heal();
    }

    private List<Relay> each(int from, int to) {
        return java.util.Objects.requireNonNull(relays.get(new Link(from, to)), () -> "no link " + from + " to " + to);
    }

    private List<Relay> all() {
        List<Relay> all = new ArrayList<>();
        relays.values().forEach(all::addAll);
        clients.values().forEach(all::addAll);
        return all;
    }

    @Override
    public synchronized void close() {
        all().forEach(Relay::close);
    }
}
