package io.jofka.node.controller;

import io.jofka.api.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The Raft quorum of the metadata log. Thread-safe. */
public interface QuorumAdmin {
    /** The quorum as seen by this node; queries the engine, which may take up to 3 s. */
    Status status();

    /** A cheap summary of this node's engine state. */
    RaftSummary raftSummary();

    /** Returns the voting, configured and removed controllers without blocking. */
    Controllers controllers();

    /**
     * The quorum as seen by its leader, or by this node if the leader does not respond. Works on any node; never fails.
     */
    CompletableFuture<Quorum> quorum();

    /** Transfers leadership to another voter; completes when it leads. Works on any node; never fails. */
    CompletableFuture<ChangeResult> transfer(int node, int timeoutMs);

    /**
     * Adds or removes a controller as a voter. Completes when the change is committed or, with {@code dryRun}, has been
     * checked. Works on any node; never fails.
     */
    CompletableFuture<ChangeResult> setVoter(int node, boolean votes, boolean dryRun);

    /** The snapshots on this node's disk, newest first. */
    List<Snapshot> snapshots();

    /** Writes an engine checkpoint and an H2 image of the latest applied metadata; completes with their index. */
    CompletableFuture<Long> snapshot();

    /** Offsets are those of the metadata log, end offsets are exclusive. */
    record Status(
            int nodeId,
            String role,
            Quorum quorum,
            long logEndOffset,
            long appliedIndex,
            Optional<Snapshot> snapshot) {}

    /** {@code leader} is -1 if unknown, {@code votedFor} -1 if this node has not voted in the term. */
    record RaftSummary(int term, int leader, int votedFor, String role, long logEndOffset, long committedOffset) {}

    /**
     * {@code leader} is -1 if unknown. {@code observers} follow the log without voting; only the leader knows them.
     */
    record Quorum(int leader, int term, long committedOffset, List<Voter> voters, List<Voter> observers) {}

    /** Offsets, lag and times are -1 if unknown to the reporting node; {@code lastCaughtUpMsAgo} as in KIP-836. */
    record Voter(
            int nodeId,
            String directoryId,
            long logEndOffset,
            long lagRecords,
            long lastFetchMsAgo,
            long lastCaughtUpMsAgo) {}

    /**
     * @param voters according to this node's log, in ascending order
     * @param listed in this node's {@code server.cluster.peers}, in ascending order
     * @param removed by an operator, and not added again
     */
    record Controllers(List<Integer> voters, List<Integer> listed, Set<Integer> removed) {}

    record Snapshot(long index, int term, long sizeBytes, String store, long takenAtMs) {}

    /** Result of a requested change. */
    sealed interface ChangeResult {
        record Done(int leader, int term) implements ChangeResult {}

        /** {@code pointer} names the invalid field, or is empty. */
        record Rejected(Fault fault, String detail, String pointer) implements ChangeResult {}
    }
}
