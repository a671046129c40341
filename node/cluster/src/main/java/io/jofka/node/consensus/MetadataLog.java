package io.jofka.node.consensus;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The replicated log of metadata records, which are opaque bytes here. It is implemented by a Raft engine, but these
 * types do not depend on it. All methods may be called from any thread.
 */
public interface MetadataLog extends AutoCloseable {
    /**
     * Starts the engine and returns immediately. The listener is called in order on a single engine thread and must not
     * block. The first call is always {@link Listener#loaded}; if the engine restarts within the process, it is called
     * again and replaces all state.
     */
    void start(Listener listener);

    /**
     * Appends records as one atomic batch. Completes with the index of the last one when the batch is committed, which
     * includes being flushed on a majority. Fails with {@link NotLeader} if nothing was appended, with {@link
     * OutcomeUnknown} if leadership was lost in the meantime, and with {@link TooLarge} for more than about 8 MiB.
     */
    CompletableFuture<Long> append(int term, List<byte[]> records);

    /** Resigns as leader of this term; does nothing if this node does not lead it. */
    void resign(int term);

    /** Like {@link #resign}, but asks the successor, another voter, to stand for election first. */
    void transfer(int term, int successor);

    /**
     * Adds or removes a voter; called on the leader. Completes when the change is committed.
     */
    default CompletableFuture<VoterOutcome> changeVoter(VoterChange change) {
        throw new UnsupportedOperationException("changing voters is not supported");
    }

    /**
     * On the leader: a listed controller that can become a voter now, because all listed ones run, have caught up and have
     * the same list. Never fails.
     *
     * @param removed nodes that count as not listed
     */
    default CompletableFuture<Optional<VoterChange>> nextVoter(Set<Integer> removed) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** The voters according to this node's log, in ascending order. Cheap. */
    default List<Integer> voters() {
        return status().voters().stream().map(QuorumView.Voter::nodeId).toList();
    }

    QuorumView status();

    /** A cheap summary of the engine's state, for callers that poll every second. */
    RaftState raftState();

    /**
     * Writes a snapshot of the state up to and including {@code index} and deletes the log before it. Returns false if
     * a newer snapshot exists.
     */
    boolean snapshot(long index, int term, Iterator<byte[]> records);

    /** Checks the latest snapshot, see {@link #damage}. Blocks. */
    default void scrub() {}

    /** Damage that was found in the files of the running engine, and that the next {@link #snapshot} cures. Cheap. */
    default Optional<String> damage() {
        return Optional.empty();
    }

    /** Identity of the metadata folder: after its disk is wiped, a node counts as a different voter (KIP-853). */
    UUID directoryId();

    String clusterId();

    @Override
    void close();

    /** Receives the committed records. */
    interface Listener {
        /** Replaces all state; {@code index} is the last one included, -1 for an empty log. */
        void loaded(long index, int term, Iterator<byte[]> records);

        /** Committed records in order, one atomic batch at a time. */
        void committed(int term, List<Committed> records);

        /**
         * The current leader, -1 if there is none. If it is this node, the call comes after all records committed in
         * earlier terms.
         */
        void leader(int nodeId, int term);

        /** The engine has failed and will not restart in this process. */
        void failed(Throwable fault);
    }

    /** Adds or removes a node, identified by id and metadata folder, as a voter (KIP-853). */
    record VoterChange(boolean adds, int node, UUID directoryId) {}

    /** Result of a voter change. */
    enum VoterOutcome {
        DONE,
        /** This node is not the leader; nothing was changed. */
        NOT_LEADER,
        /** The node reports that it is not a controller; nothing was changed. */
        NO_CONTROLLER,
        /**
         * The previous change is not committed yet, the node lags or does not respond, or the commit takes too long.
         */
        UNKNOWN
    }

    /** Role of a node in its current term. */
    enum Role {
        LEADER,
        CANDIDATE,
        FOLLOWER,
        /** Follows the log without voting. */
        OBSERVER
    }

    /** {@code leader} and {@code votedFor} are -1 if there is none; offsets are exclusive. */
    record RaftState(int term, int leader, int votedFor, Role role, long logEndOffset, long committedOffset) {}

    /** A committed record and its index. */
    record Committed(long index, byte[] bytes) {}

    /** An append that failed or whose outcome is unknown. */
    abstract sealed class AppendFailure extends RuntimeException permits NotLeader, OutcomeUnknown, TooLarge {
        private static final long serialVersionUID = 1L;

        AppendFailure(String message) {
            super(message, null, false, false);
        }
    }

    /** This node does not lead the term; nothing was appended. */
    final class NotLeader extends AppendFailure {
        private static final long serialVersionUID = 1L;

        public NotLeader(String message) {
            super(message);
        }
    }

    /** The records were appended, but leadership was lost or the engine stopped: they may or may not be committed. */
    final class OutcomeUnknown extends AppendFailure {
        private static final long serialVersionUID = 1L;

        public OutcomeUnknown(String message) {
            super(message);
        }
    }

    /** The batch exceeds the engine's size limit; nothing was appended. */
    final class TooLarge extends AppendFailure {
        private static final long serialVersionUID = 1L;

        public TooLarge(String message) {
            super(message);
        }
    }
}
