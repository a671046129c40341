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
    /** The nodes that an operator has removed, which must not be promoted to voters automatically. */
    interface Removals {
        Set<Integer> nodes();

        /** Blocks until the change is committed or refused. */
        Outcome<Long> set(int node, boolean isRemoved);
    }

    /** A running follower fetches twice a second; after this time without a fetch a node does not count as running. */
    private static final long MAX_FETCH_AGE_MS = 1_500;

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
            return rejected(Fault.NOT_CONTROLLER, "The leader of the quorum has changed.");
        }
        int node = requested.getNode();
        boolean adds = requested.getVotes();
        Optional<Voter> voter = find(quorum.voters(), node);
        boolean changes = voter.isPresent() != adds;
        Optional<QuorumResponse> rejection = Optional.empty();
        if (changes) {
            rejection = adds ? checkAddition(quorum, node) : prepareRemoval(quorum, node, requested.getDryRun());
        }
        if (rejection.isPresent() || requested.getDryRun()) {
            return rejection.orElseGet(VoterChangeService::done);
        }
        // store the removal before the voter change, so that the next leader does not add the node again
        if (removals.nodes().contains(node) == adds
                && (changes || listed.contains(node))
                && removals.set(node, !adds) instanceof Outcome.Rejected<Long> rejected) {
            return rejected(rejected.fault(), rejected.detail());
        }
        if (!changes) {
            return done();
        }
        Voter changed = voter.or(() -> find(quorum.observers(), node)).orElseThrow();
        return change(new VoterChange(adds, node, UUID.fromString(changed.directoryId())));
    }

    private static Optional<QuorumResponse> checkAddition(Quorum quorum, int node) {
        Optional<Voter> observer = find(quorum.observers(), node);
        if (observer.isEmpty() || !isCaughtUp(quorum, observer.get())) {
            return Optional.of(rejected(
                    Fault.NODE_SILENT, "Node " + node + " is not running, or is too far behind in the metadata log."));
        }
        if (quorum.voters().size() >= RaftConfig.MAX_VOTERS) {
            return Optional.of(rejected(
                    Fault.POLICY_VIOLATION, "A cluster can have at most " + RaftConfig.MAX_VOTERS + " voters."));
        }
        return checkMajority(
                quorum,
                Stream.concat(quorum.voters().stream(), observer.stream()).toList());
    }

    private Optional<QuorumResponse> prepareRemoval(Quorum quorum, int node, boolean dryRun) {
        List<Voter> after =
                quorum.voters().stream().filter(voter -> voter.nodeId() != node).toList();
        if (after.isEmpty()) {
            return Optional.of(rejected(Fault.POLICY_VIOLATION, "Node " + node + " is the only voter."));
        }
        Optional<QuorumResponse> rejection = checkMajority(quorum, after);
        if (rejection.isPresent() || dryRun || node != quorum.leader()) {
            return rejection;
        }
        // the engine can fail if a leader removes itself; the caller repeats its request at the successor
        after.stream()
                .filter(voter -> isCaughtUp(quorum, voter))
                .min(Comparator.comparingLong(Voter::lagRecords))
                .ifPresent(successor -> log.transfer(quorum.term(), successor.nodeId()));
        return Optional.of(
                rejected(Fault.NOT_CONTROLLER, "Node " + node + " is handing over the leadership of the quorum."));
    }

    private static Optional<QuorumResponse> checkMajority(Quorum quorum, List<Voter> after) {
        List<Integer> current = after.stream()
                .filter(voter -> isCaughtUp(quorum, voter))
                .map(Voter::nodeId)
                .toList();
        return 2 * current.size() > after.size()
                ? Optional.empty()
                : Optional.of(rejected(
                        Fault.POLICY_VIOLATION,
                        "The quorum would have no majority: of " + after.size() + " voters, only " + current
                                + " are running and up to date."));
    }

    private static boolean isCaughtUp(Quorum quorum, Voter voter) {
        return voter.nodeId() == quorum.leader()
                || (voter.lastFetchMsAgo() >= 0
                        && voter.lastFetchMsAgo() <= MAX_FETCH_AGE_MS
                        && voter.lagRecords() <= MAX_LAG_RECORDS);
    }

    private QuorumResponse change(VoterChange change) {
        try {
            return switch (log.changeVoter(change).get()) {
                case DONE -> done();
                case NOT_LEADER -> rejected(Fault.NOT_CONTROLLER, "The leader of the quorum has changed.");
                case NO_CONTROLLER ->
                    rejected(
                            Fault.POLICY_VIOLATION,
                            "Node " + change.node()
                                    + " cannot become a voter: its own server.cluster.peers must list it, and it must run this version.");
                case UNKNOWN ->
                    rejected(
                            Fault.OUTCOME_UNKNOWN,
                            "The voter change may or may not be committed; GET /api/v1/raft lists the voters.");
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return rejected(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (ExecutionException e) {
            return rejected(Fault.OUTCOME_UNKNOWN, "The voter change failed: " + e.getCause());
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

    private static QuorumResponse rejected(Fault fault, String detail) {
        return QuorumClient.rejected(fault, detail, "");
    }
}
