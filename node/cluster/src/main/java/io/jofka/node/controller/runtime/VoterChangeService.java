package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.consensus.MetadataLog.VoterChange;
import io.jofka.node.controller.QuorumAdmin.Quorum;
import io.jofka.node.controller.QuorumAdmin.Voter;
import io.jofka.node.controller.proto.QuorumResponse;
import io.jofka.node.controller.proto.VoterChangeRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Adds and removes voters of the metadata log, on the leader. A change that would leave the quorum without a running
 * majority is rejected before it reaches the Raft engine. Thread-safe.
 *
 * @param open whether the configuration allows voter changes
 */
record VoterChangeService(MetadataLog log, boolean open) {
    /** Maximum number of voters; leaves room to add replacements before the old voters are removed. */
    private static final int MAX_VOTERS = 7;

    /** A running follower fetches twice a second; after this time without a fetch a node does not count as running. */
    private static final long MAX_SILENCE_MS = 1_500;

    private static final long MAX_LAG_RECORDS = 1_000;

    /**
     * May block until the change is committed.
     *
     * @param quorum the quorum as seen by this node
     */
    QuorumResponse handle(Quorum quorum, VoterChangeRequest requested) {
        if (!open) {
            return refused(
                    Fault.FEATURE_OFF,
                    "Changing voters is disabled: the Raft engine may lose committed metadata during a change, and the"
                            + " protection against that is experimental. To allow changes, set"
                            + " jofka.controller.voters-may-change=true on every controller. Otherwise, replace a lost"
                            + " voter by starting it with the same id and an empty folder. Brokers can be added and"
                            + " decommissioned at any time.");
        }
        Optional<Voter> voter = find(quorum.voters(), requested.getNode());
        if (voter.isPresent() == requested.getVotes()) {
            return requested.getVotes() ? voting(quorum, voter.orElseThrow()) : done();
        }
        Optional<QuorumResponse> refusal =
                requested.getVotes() ? joins(quorum, requested.getNode()) : leaves(quorum, requested.getNode());
        if (refusal.isPresent() || requested.getDryRun()) {
            return refusal.orElseGet(VoterChangeService::done);
        }
        Voter changed =
                voter.or(() -> find(quorum.observers(), requested.getNode())).orElseThrow();
        return change(
                new VoterChange(requested.getVotes(), requested.getNode(), UUID.fromString(changed.directoryId())));
    }

    /** The node is a voter already, unless it has since lost the disk that it voted with. */
    private static QuorumResponse voting(Quorum quorum, Voter voter) {
        boolean follows = find(quorum.observers(), voter.nodeId())
                .filter(observer -> isCurrent(quorum, observer))
                .isPresent();
        return isCurrent(quorum, voter) || !follows
                ? done()
                : refused(
                        Fault.POLICY_VIOLATION,
                        "Node " + voter.nodeId()
                                + " has lost its metadata folder: remove the voter first, then add it again.");
    }

    private static Optional<QuorumResponse> joins(Quorum quorum, int node) {
        Optional<Voter> observer = find(quorum.observers(), node);
        if (observer.isEmpty() || !isCurrent(quorum, observer.get())) {
            return Optional.of(refused(
                    Fault.NODE_SILENT, "Node " + node + " is not running, or is too far behind in the metadata log."));
        }
        if (quorum.voters().size() >= MAX_VOTERS) {
            return Optional.of(
                    refused(Fault.POLICY_VIOLATION, "A cluster can have at most " + MAX_VOTERS + " voters."));
        }
        return majority(
                quorum,
                Stream.concat(quorum.voters().stream(), observer.stream()).toList());
    }

    private static Optional<QuorumResponse> leaves(Quorum quorum, int node) {
        if (node == quorum.leader()) {
            return Optional.of(refused(
                    Fault.POLICY_VIOLATION,
                    "Node " + node
                            + " leads the quorum: transfer leadership first, with"
                            + " POST /api/v1/raft/transfer-leadership."));
        }
        return majority(
                quorum,
                quorum.voters().stream().filter(voter -> voter.nodeId() != node).toList());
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
                                    + " cannot become a voter: its own server.cluster.peers must list it, and its"
                                    + " jofka.controller.voters-may-change must be true.");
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
