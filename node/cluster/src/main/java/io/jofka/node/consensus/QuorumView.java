package io.jofka.node.consensus;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The quorum as seen by this node at one point in time. {@code leader} is -1 if none is known. End offsets are
 * exclusive. The log end offsets of {@code voters} are known only to the leader (-1 elsewhere).
 */
public record QuorumView(
        int nodeId,
        int term,
        int leader,
        long logEndOffset,
        long committedOffset,
        List<Voter> voters,
        List<Voter> observers,
        Optional<Checkpoint> checkpoint) {

    /**
     * A voter or observer. The times are wall-clock times in ms of its last fetch, and of the last time it had caught
     * up with the leader (KIP-836); -1 if unknown.
     */
    public record Voter(int nodeId, UUID directoryId, long logEndOffset, long lastFetchMs, long lastCaughtUpMs) {}

    /** The engine's latest snapshot: the last index it includes, and its term. */
    public record Checkpoint(long index, int term, long sizeBytes) {}

    public QuorumView withoutLeader() {
        return new QuorumView(nodeId, term, -1, logEndOffset, committedOffset, voters, observers, checkpoint);
    }
}
