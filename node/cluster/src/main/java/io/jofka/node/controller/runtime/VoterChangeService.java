package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.consensus.MetadataLog.VoterChange;
import io.jofka.node.consensus.RaftConfig;
import io.jofka.node.controller.QuorumAdmin.Controllers;
import io.jofka.node.controller.QuorumAdmin.Quorum;
import io.jofka.node.controller.QuorumAdmin.Voter;
import io.jofka.node.controller.proto.QuorumResponse;
import io.jofka.node.controller.proto.VoterChangeRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds and removes voters of the metadata log, on the leader. A change that would leave the quorum without a running
 * majority is rejected before it reaches the Raft engine. Thread-safe.
 *
 * @param listed the controllers in this node's settings
 */
record VoterChangeService(MetadataLog log, List<Integer> listed, Removals removals) {
    /** Which nodes must not become voters by themselves. */
    interface Removals {
        Set<Integer> nodes();

        /** Blocks until the change is committed or refused. */
        Outcome<Long> set(int node, boolean isRemoved);
    }

    /** A running follower fetches twice a second; after this time without a fetch a node does not count as running. */
    private static final long MAX_SILENCE_MS = 1_500;

    private static final long MAX_LAG_RECORDS = 1_000;

    Controllers controllers() {
        return new Controllers(log.voters(), listed, removals.nodes());
    }

    /** Adds a listed controller if one is ready. Blocks. */
    synchronized void promote() {
        log.nextVoter(removals.nodes()).join().ifPresent(this::change);
    }

    /**
     * May block until the change is committed.
     *
     * @param current the quorum as seen by this node
     */
    synchronized QuorumResponse handle(Supplier<Quorum> current, VoterChangeRequest requested) {
        Quorum quorum = current.get();
        if (find(quorum.voters(), quorum.leader())
                .filter(leader -> leader.lastCaughtUpMsAgo() >= 0)
                .isEmpty()) {
            // only the leader knows when voters have caught up
            return refused(Fault.NOT_CONTROLLER, "The leader of the quorum has changed.");
        }
        int node = requested.getNode();
        boolean adds = requested.getVotes();
        Optional<Voter> voter = find(quorum.voters(), node);
        boolean changes = voter.isPresent() != adds;
        Optional<QuorumResponse> refusal = Optional.empty();
        if (changes) {
            refusal = adds ? joins(quorum, node) : leaves(quorum, node, requested.getDryRun());
        }
        if (refusal.isPresent() || requested.getDryRun()) {
            return refusal.orElseGet(VoterChangeService::done);
        }
        // first, so that the next leader does not undo a removal
        if (removals.nodes().contains(node) == adds
                && (changes || listed.contains(node))
                && removals.set(node, !adds) instanceof Outcome.Refused<Long> refused) {
            return refused(refused.fault(), refused.detail());
        }
        if (!changes) {
            return done();
        }
        Voter changed = voter.or(() -> find(quorum.observers(), node)).orElseThrow();
        return change(new VoterChange(adds, node, UUID.fromString(changed.directoryId())));
    }

    private static Optional<QuorumResponse> joins(Quorum quorum, int node) {
        Optional<Voter> observer = find(quorum.observers(), node);
        if (observer.isEmpty() || !isCurrent(quorum, observer.get())) {
            return Optional.of(refused(
                    Fault.NODE_SILENT, "Node " + node + " is not running, or is too far behind in the metadata log."));
        }
        if (quorum.voters().size() >= RaftConfig.MAX_VOTERS) {
            return Optional.of(refused(
                    Fault.POLICY_VIOLATION, "A cluster can have at most " + RaftConfig.MAX_VOTERS + " voters."));
        }
        return majority(
                quorum,
                Stream.concat(quorum.voters().stream(), observer.stream()).toList());
    }

    private Optional<QuorumResponse> leaves(Quorum quorum, int node, boolean dryRun) {
        List<Voter> after =
                quorum.voters().stream().filter(voter -> voter.nodeId() != node).toList();
        if (after.isEmpty()) {
            return Optional.of(refused(Fault.POLICY_VIOLATION, "Node " + node + " is the only voter."));
        }
        Optional<QuorumResponse> refusal = majority(quorum, after);
        if (refusal.isPresent() || dryRun || node != quorum.leader()) {
            return refusal;
        }
        // the engine can fail if a leader removes itself; the caller repeats its request at the successor
        after.stream()
                .filter(voter -> isCurrent(quorum, voter))
                .min(Comparator.comparingLong(Voter::lagRecords))
                .ifPresent(successor -> log.transfer(quorum.term(), successor.nodeId()));
        return Optional.of(
                refused(Fault.NOT_CONTROLLER, "Node " + node + " is handing over the leadership of the quorum."));
    }

    private static Optional<QuorumResponse> majority(Quorum quorum, List<Voter> after) {
        List<Integer> current = after.stream()
                .filter(voter -> isCurrent(quorum, voter))
                .map(Voter::nodeId)
                .toList();
        return 2 * current.size() > after.size()
                ? Optional.empty()
                : Optional.of(refused(
                        Fault.POLICY_VIOLATION,
                        "The quorum would have no majority: of " + after.size() + " voters, only " + current
                                + " are running and up to date."));
    }

    private static boolean isCurrent(Quorum quorum, Voter voter) {
        return voter.nodeId() == quorum.leader()
                || (voter.lastFetchMsAgo() >= 0
                        && voter.lastFetchMsAgo() <= MAX_SILENCE_MS
                        && voter.lagRecords() <= MAX_LAG_RECORDS);
    }

    private QuorumResponse change(VoterChange change) {
        try {
            return switch (log.changeVoter(change).get()) {
                case DONE -> done();
                case NOT_LEADER -> refused(Fault.NOT_CONTROLLER, "The leader of the quorum has changed.");
                case NO_CONTROLLER ->
                    refused(
                            Fault.POLICY_VIOLATION,
                            "Node " + change.node()
                                    + " cannot become a voter: its own server.cluster.peers must list it, and it must run this version.");
                case UNKNOWN ->
                    refused(
                            Fault.OUTCOME_UNKNOWN,
                            "The voter change may or may not be committed; GET /api/v1/raft lists the voters.");
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return refused(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (ExecutionException e) {
            return refused(Fault.OUTCOME_UNKNOWN, "The voter change failed: " + e.getCause());
        }
    }

    /**
     * Finds a node. One that has lost its disk is listed twice for a while: returns the entry with the latest fetch.
     */
    private static Optional<Voter> find(List<Voter> among, int node) {
        return among.stream()
                .filter(voter -> voter.nodeId() == node)
                .min(Comparator.comparingLong(
                        voter -> voter.lastFetchMsAgo() < 0 ? Long.MAX_VALUE : voter.lastFetchMsAgo()));
    }

    private static QuorumResponse done() {
        return QuorumResponse.newBuilder().setDone(true).build();
    }

    private static QuorumResponse refused(Fault fault, String detail) {
        return QuorumClient.refused(fault, detail, "");
    }
}
