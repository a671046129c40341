package io.jofka.node.live.events;

import io.jofka.node.live.metrics.PartitionHealth;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures the recovery from failures: the time until the cluster detected the failure, had another controller, had a
 * leader for every partition, and had every replica in sync again. Uses events of all nodes and the state that this one
 * sees; owned by one thread. Time is wall time, since an incident begins on another node.
 */
public final class Incidents {
    private static final int MAX_KEPT = 100;

    /** A failure that was not detected within this time will not be detected any more. */
    private static final int UNNOTICED_MS = 5_000;

    /** No repair is reported if the log is deleted first, or if its node restarts and forgets the damage. */
    private static final int UNREPAIRED_MS = 300_000;

    /** Causes that leave the node running: detected when the first replica falls behind. */
    private static final Set<String> DISTURBANCES = Set.of("link", "slow-disk");

    private final int self;
    private final Deque<Incident> incidents = new ArrayDeque<>();
    /** Nodes that are being shut down, so that their silence is expected. */
    private final Set<Integer> stopping = new HashSet<>();

    public Incidents(int self) {
        this.self = self;
    }

    /**
     * The state of the cluster, as this node sees it.
     *
     * @param controller -1 for none
     * @param answering ids of the nodes that answer
     */
    public record ClusterState(
            long atMs, ClusterImage image, PartitionHealth health, int controller, Set<Integer> answering) {}

    /** A step of an incident, to be published as an event. */
    public record Step(String type, String message, Map<String, Object> details) {}

    /** Latest first. */
    public List<Incident> all() {
        return List.copyOf(incidents);
    }

    public boolean isAllClosed() {
        return incidents.stream().allMatch(incident -> incident.closed);
    }

    /** Processes an event of any node. */
    public List<Step> onEvent(Event event, ClusterState state) {
        int node = event.details().get("node") instanceof Number id ? id.intValue() : -1;
        return switch (event.type()) {
            case "lab.killed" -> {
                List<Step> steps = begin("kill", node, event, "Node " + node + " was killed", state);
                findOpen(node, "kill").ifPresent(incident -> incident.causeEnded = true);
                yield steps;
            }
            case "lab.begun" -> begin(String.valueOf(event.details().get("verb")), node, event, event.message(), state);
            case "lab.flipped" -> {
                Incident begun = new Incident(
                        "flip-bit",
                        node,
                        event.atMs(),
                        event.message(),
                        state.health().leaders().getOrDefault(node, 0),
                        state.controller() == node);
                begun.partition = String.valueOf(event.details().get("partition"));
                yield keep(begun);
            }
            case "log.damaged", "log.repaired" -> damageChanged(event);
            case "lab.healed", "lab.expired" -> {
                findOpen(node, String.valueOf(event.details().get("verb")))
                        .ifPresent(incident -> incident.causeEnded = true);
                yield List.of();
            }
            case "node.stopping" -> {
                stopping.add(node);
                yield List.of();
            }
            case "node.heard" -> {
                stopping.remove(node);
                yield List.of();
            }
            case "node.silent" -> onNodeSilent(node, event, state);
            case "node.fenced" -> detected(node, event.atMs());
            default -> List.of();
        };
    }

    private List<Step> damageChanged(Event event) {
        List<Step> steps = new ArrayList<>();
        for (Incident incident : incidents) {
            if (incident.closed
                    || incident.node != event.node()
                    || !incident.partition.equals(event.details().get("partition"))) {
                continue;
            }
            long ms = Math.max(0, event.atMs() - incident.atMs);
            String damage = "Damage on node " + incident.node;
            if (event.type().equals("log.repaired")) {
                incident.repairedMs = ms;
                incident.closed = true;
                steps.add(step(incident, "repaired", damage + " repaired after " + text(ms), ms));
            } else if (incident.detectedMs == Incident.NOT_YET) {
                incident.detectedMs = ms;
                steps.add(step(incident, "detected", damage + " detected after " + text(ms), ms));
            }
        }
        return steps;
    }

    private List<Step> onNodeSilent(int node, Event event, ClusterState state) {
        // a node that is cut off itself hears no other node
        if (stopping.contains(node) || isOpen(self)) {
            return List.of();
        }
        List<Step> steps = new ArrayList<>();
        if (!isOpen(node)) {
            steps.addAll(begin("silence", node, event, "Lost contact with node " + node, state));
            findOpen(node, "silence").ifPresent(incident -> incident.causeEnded = true);
        }
        steps.addAll(detected(node, event.atMs()));
        return List.copyOf(steps);
    }

    private boolean isOpen(int node) {
        return incidents.stream()
                .anyMatch(incident -> incident.node == node && !incident.closed && !incident.isDamage());
    }

    private Optional<Incident> findOpen(int node, String cause) {
        return incidents.stream()
                .filter(incident -> incident.node == node && incident.cause.equals(cause) && !incident.closed)
                .findFirst();
    }

    private List<Step> begin(String cause, int node, Event event, String message, ClusterState state) {
        if (findOpen(node, cause).isPresent()) {
            return List.of();
        }
        // a process ends or stops a moment after it has announced it
        long afterMs = event.details().get("afterMs") instanceof Number ms ? ms.longValue() : 0;
        int leaders = state.health().leaders().getOrDefault(node, 0);
        return keep(new Incident(cause, node, event.atMs() + afterMs, message, leaders, state.controller() == node));
    }

    private List<Step> keep(Incident begun) {
        incidents.addFirst(begun);
        if (incidents.size() > MAX_KEPT) {
            incidents.removeLast();
        }
        return List.of(step(begun, "begun", begun.message, 0));
    }

    private List<Step> detected(int node, long atMs) {
        List<Step> steps = new ArrayList<>();
        for (Incident incident : incidents) {
            if (incident.node == node
                    && !incident.closed
                    && !incident.isDamage()
                    && incident.detectedMs == Incident.NOT_YET) {
                incident.detectedMs = Math.max(0, atMs - incident.atMs);
                steps.add(step(
                        incident,
                        "detected",
                        "Failure of node " + node + " detected after " + text(incident.detectedMs),
                        incident.detectedMs));
            }
        }
        return steps;
    }

    /** Call this soon after every change while an incident is open. */
    public List<Step> update(ClusterState state) {
        List<Step> steps = new ArrayList<>();
        for (Incident incident : incidents) {
            if (incident.isDamage()) {
                incident.closed |= state.atMs() - incident.atMs > UNREPAIRED_MS;
            } else if (!incident.closed) {
                update(incident, state, steps);
            }
        }
        return steps;
    }

    private void update(Incident incident, ClusterState state, List<Step> steps) {
        long ms = Math.max(0, state.atMs() - incident.atMs);
        boolean online = isOnline(incident.node, state);
        boolean healthy =
                state.health().underReplicated() == 0 && state.health().offline() == 0;
        if (!healthy && incident.detectedMs == Incident.NOT_YET && DISTURBANCES.contains(incident.cause)) {
            steps.addAll(detected(incident.node, state.atMs()));
        }
        if (incident.detectedMs == Incident.NOT_YET) {
            // too short to be detected, or harmless
            incident.closed = incident.causeEnded && online && ms > UNNOTICED_MS;
            return;
        }
        if (incident.wasController
                && incident.controllerMs == Incident.NOT_YET
                && state.controller() >= 0
                && (state.controller() != incident.node || online)) {
            incident.controllerMs = ms;
            steps.add(step(
                    incident,
                    "controller",
                    "Node " + state.controller() + " became the controller after " + text(ms),
                    ms));
        }
        // without a controller, the metadata goes on naming leaders that have failed
        boolean led = state.health().offline() == 0
                && state.health().leaders().keySet().stream().allMatch(leader -> isOnline(leader, state));
        if (led && incident.ledMs == Incident.NOT_YET) {
            incident.ledMs = ms;
            steps.add(step(incident, "led", "All partitions have a leader again after " + text(ms), ms));
        }
        if (incident.causeEnded && online && led && healthy) {
            incident.inSyncMs = ms;
            incident.closed = true;
            steps.add(step(incident, "recovered", "All replicas are in sync again after " + text(ms), ms));
        }
    }

    /** Whether the node is online again, or no longer part of the cluster. */
    private static boolean isOnline(int node, ClusterState state) {
        Optional<NodeImage> known = state.image().node(node);
        return known.isEmpty() || (!known.get().fenced() && state.answering().contains(node));
    }

    private static Step step(Incident incident, String name, String message, long ms) {
        Map<String, Object> details =
                new TreeMap<>(Map.of("incident", incident.id(), "node", incident.node, "step", name, "sinceMs", ms));
        return new Step("incident." + name, message, details);
    }

    private static String text(long ms) {
        return ms < 1_000 ? ms + " ms" : String.format(java.util.Locale.ROOT, "%.1f s", ms / 1_000.0);
    }
}
