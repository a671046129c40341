package io.jofka.node.lab;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.EventSink;
import io.jofka.node.lab.InjectedFault.Kind;
import io.jofka.node.lab.InjectedFault.Scope;
import io.jofka.node.lab.LabPeers.Reply;
import io.jofka.node.lab.LabState.Running;
import io.jofka.node.lab.proto.ActiveFault;
import io.jofka.node.lab.proto.LabRequest;
import io.jofka.node.lab.proto.LabResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * The failure lab, as every node offers it: the affected node is asked to cause the fault. Every fault ends by itself.
 * Thread-safe; callers wait for another node or for the supervisor.
 */
public final class LabService {
    /** Timeout for the state of a node: every request for the lab's state waits this long for a suspended node. */
    private static final int STATE_TIMEOUT_MS = 700;

    /** The node first asks the other replicas and flushes its log. */
    private static final int FLIP_TIMEOUT_MS = 10_000;

    private static final int SUPERVISED_AT_ONCE = 4;
    private static final String UNSUPERVISED =
            "This requires a supervisor, because a process cannot resume or restart itself. Set jofka.lab.supervisor"
                    + " to a program that does this, or start the cluster with ./jofka up --nodes 3 --lab.";

    private final int self;
    private final LabPeers nodes;
    private final Supervisor supervisor;
    private final EventSink events;
    private final Semaphore supervised = new Semaphore(SUPERVISED_AT_ONCE);

    LabService(int self, LabPeers nodes, Supervisor supervisor, EventSink events) {
        this.self = self;
        this.nodes = nodes;
        this.supervisor = supervisor;
        this.events = events;
    }

    /** Whether nodes can be resumed and restarted. */
    public boolean isSupervised() {
        return supervisor.isConfigured();
    }

    public boolean isKnown(int node) {
        return nodes.isKnown(node);
    }

    /** Publishes who requested what, before it happens. */
    public void publishRequest(String what, String by) {
        events.publish("lab.asked", "Failure lab: " + what + ", requested by " + by + ".", Map.of("by", by));
    }

    /** The faults in the whole cluster. */
    public LabState state() {
        return state(Set.of());
    }

    /** Does not ask nodes that are about to end or to be suspended. */
    private LabState state(Set<Integer> excluded) {
        List<Running> faults = new ArrayList<>();
        List<Integer> silent = new ArrayList<>();
        if (excluded.contains(self)) {
            // too little time is left to ask other nodes
            if (nodes.send(self, LabWire.REPORT, STATE_TIMEOUT_MS) instanceof Reply.Answered(LabResponse report)) {
                merge(report, faults);
            }
            return new LabState(faults, silent);
        }
        nodes.sendToAll(LabWire.REPORT, node -> !excluded.contains(node), STATE_TIMEOUT_MS)
                .forEach((node, reply) -> {
                    switch (reply) {
                        case Reply.Answered(LabResponse report) -> merge(report, faults);
                        case Reply.Silent _ -> silent.add(node);
                        case Reply.Off _ -> {}
                    }
                });
        faults.sort(Comparator.comparingInt((Running running) -> running.fault().node())
                .thenComparingInt(running -> running.fault().to())
                .thenComparing(running -> running.fault().kind()));
        return new LabState(faults, silent);
    }

    private static void merge(LabResponse report, List<Running> into) {
        for (ActiveFault active : report.getActiveList()) {
            LabWire.of(active)
                    .filter(what ->
                            into.stream().noneMatch(known -> known.fault().equals(what)))
                    .ifPresent(what -> into.add(new Running(what, active.getLeftMs())));
        }
    }

    public LabOutcome isolate(int node, int ttlSeconds) {
        return begin(node, List.of(InjectedFault.isolated(node)), ttlSeconds);
    }

    public LabOutcome slowDisk(int node, int delayMs, int ttlSeconds) {
        return begin(node, List.of(InjectedFault.slowDisk(node, delayMs)), ttlSeconds);
    }

    /** The sender causes the faults, for both directions if requested, so that they begin and end together. */
    public LabOutcome link(int from, int to, int delayMs, int lossPercent, boolean bothWays, int ttlSeconds) {
        List<InjectedFault> faults = new ArrayList<>();
        faults.add(InjectedFault.link(from, to, delayMs, lossPercent));
        if (bothWays) {
            faults.add(InjectedFault.link(to, from, delayMs, lossPercent));
        }
        Optional<LabOutcome.Rejected> rejected =
                rejection(from, nodes.send(from, LabWire.begin(faults, 1_000L * ttlSeconds), LabConfig.RESPONSE_MS));
        if (rejected.isPresent()) {
            return rejected.get();
        }
        // the receiver may still have faults of an earlier request for both directions
        faults.forEach(
                fault -> nodes.send(to, LabWire.end(Scope.link(fault.node(), fault.to())), LabConfig.RESPONSE_MS));
        return new LabOutcome.Done(state());
    }

    private LabOutcome begin(int node, List<InjectedFault> faults, int ttlSeconds) {
        return send(node, LabWire.begin(faults, 1_000L * ttlSeconds), Set.of());
    }

    private LabOutcome send(int node, LabRequest request, Set<Integer> excluded) {
        return rejection(node, nodes.send(node, request, LabConfig.RESPONSE_MS))
                .<LabOutcome>map(rejected -> rejected)
                .orElseGet(() -> new LabOutcome.Done(state(excluded)));
    }

    private static Optional<LabOutcome.Rejected> rejection(int node, Reply reply) {
        return switch (reply) {
            case Reply.Answered(LabResponse report) ->
                report.getRefused().isEmpty()
                        ? Optional.empty()
                        : rejected(Fault.POLICY_VIOLATION, "Request rejected: " + report.getRefused() + ".");
            case Reply.Silent(String why, boolean _) -> rejected(Fault.NODE_SILENT, "Node " + node + " " + why + ".");
            case Reply.Off _ ->
                rejected(
                        Fault.FEATURE_OFF,
                        "The failure lab is disabled on node " + node + "; set jofka.lab.enabled=true to enable it.");
        };
    }

    private static Optional<LabOutcome.Rejected> rejected(Fault fault, String detail) {
        return Optional.of(new LabOutcome.Rejected(fault, detail));
    }

    public LabOutcome kill(int node) {
        return send(node, LabWire.KILL, Set.of(node));
    }

    /** Damages a committed batch on the node, provided that another replica has an intact copy. */
    public LabOutcome flipBit(int node) {
        return rejection(node, nodes.send(node, LabWire.FLIP_BIT, FLIP_TIMEOUT_MS))
                .<LabOutcome>map(rejected -> rejected)
                .orElseGet(() -> new LabOutcome.Done(state()));
    }

    /** All other nodes keep a record of the pause, since a suspended node cannot report it. */
    public LabOutcome pause(int node, int ttlSeconds) {
        long ttlMs = 1_000L * ttlSeconds;
        Optional<LabOutcome.Rejected> rejected =
                rejection(node, nodes.send(node, LabWire.pause(ttlMs), LabConfig.RESPONSE_MS));
        if (rejected.isPresent()) {
            return rejected.get();
        }
        nodes.sendToAll(
                LabWire.begin(List.of(InjectedFault.paused(node)), ttlMs),
                other -> other != node,
                STATE_TIMEOUT_MS / 4);
        return new LabOutcome.Done(state(Set.of(node)));
    }

    public LabOutcome resume(int node) {
        LabOutcome outcome = resumeOnce(node);
        // a pause that was just requested may have begun after the supervisor's signal
        return outcome instanceof LabOutcome.Done(LabState state)
                        && state.silent().contains(node)
                ? resumeOnce(node)
                : outcome;
    }

    private LabOutcome resumeOnce(int node) {
        // a node that can be asked is not suspended
        Optional<LabOutcome.Rejected> rejected = node == self ? Optional.empty() : supervise("resume", node);
        return rejected.isPresent() ? rejected.get() : endPause(node);
    }

    /** Stops the node if it is running, and starts it. */
    public LabOutcome restart(int node) {
        Optional<LabOutcome.Rejected> rejected = supervise("restart", node);
        if (rejected.isPresent()) {
            return rejected.get();
        }
        return node == self ? new LabOutcome.Done(state(Set.of(node))) : endPause(node);
    }

    private LabOutcome endPause(int node) {
        nodes.sendToAll(LabWire.end(Scope.pauseOf(node)), _ -> true, STATE_TIMEOUT_MS);
        return new LabOutcome.Done(state());
    }

    /** Runs the supervisor, and waits for it unless it ends this node. */
    private Optional<LabOutcome.Rejected> supervise(String verb, int node) {
        if (!supervisor.isConfigured()) {
            return rejected(Fault.FEATURE_OFF, UNSUPERVISED);
        }
        if (!supervised.tryAcquire()) {
            return rejected(Fault.OVERLOADED, "The supervisor already has " + SUPERVISED_AT_ONCE + " requests.");
        }
        try {
            Optional<String> failure = node == self ? supervisor.runDetached(verb, node) : supervisor.run(verb, node);
            return failure.flatMap(why -> rejected(Fault.SUPERVISOR_FAILED, "The supervisor failed: " + why));
        } finally {
            supervised.release();
        }
    }

    /** Ends all faults that affect a node, and resumes it. */
    public LabOutcome heal(int node) {
        return heal(Scope.of(node), Optional.of(node));
    }

    /** Ends all faults of all nodes. */
    public LabOutcome healAll() {
        return heal(Scope.ALL, Optional.empty());
    }

    private LabOutcome heal(Scope scope, Optional<Integer> node) {
        List<Integer> paused = state().faults().stream()
                .map(Running::fault)
                .filter(what -> what.kind() == Kind.PAUSE
                        && node.map(one -> one == what.node()).orElse(true))
                .map(InjectedFault::node)
                .toList();
        Optional<LabOutcome> failure = Optional.empty();
        for (int pausedNode : paused) {
            LabOutcome resumed = resume(pausedNode);
            if (resumed instanceof LabOutcome.Rejected) {
                failure = Optional.of(resumed);
            }
        }
        Map<Integer, Reply> replies = nodes.sendToAll(LabWire.end(scope), _ -> true, LabConfig.RESPONSE_MS);
        return failure.or(() -> node.flatMap(
                        one -> rejection(one, replies.getOrDefault(one, new Reply.Silent("is not registered", true)))))
                .orElseGet(() -> new LabOutcome.Done(state()));
    }

    /** Ends the faults of messages in this direction; either node may have them. */
    public LabOutcome healLink(int from, int to) {
        Map<Integer, Reply> replies =
                nodes.sendTo(LabWire.end(Scope.link(from, to)), Set.of(from, to), LabConfig.RESPONSE_MS);
        boolean ended = replies.values().stream()
                .anyMatch(reply -> reply instanceof Reply.Answered(LabResponse report) && report.getEnded() > 0);
        return replies.entrySet().stream()
                .filter(reply -> !(reply.getValue() instanceof Reply.Silent(String _, boolean gone) && gone))
                .flatMap(reply -> rejection(reply.getKey(), reply.getValue()).stream())
                .filter(_ -> !ended)
                .findFirst()
                .<LabOutcome>map(rejected -> rejected)
                .orElseGet(() -> new LabOutcome.Done(state()));
    }
}
