package io.jofka.node.consensus;

import java.util.OptionalInt;
import org.apache.kafka.raft.LeaderAndEpoch;

/**
 * How far a voter that lost its disk must catch up before it votes again: to the end of a leader's log, as reported by
 * that leader after the loss. Everything that the voter had acknowledged in an earlier incarnation is below that
 * offset, even if the leader has not counted it yet. The high watermark known to a follower is not sufficient, because
 * it never exceeds the end of the follower's own log. Not thread-safe.
 */
final class CatchUpTarget {
    private final int minTerm;
    private int term = -1;
    private long end;

    /** @param minTerm latest term known to any other voter */
    CatchUpTarget(int minTerm) {
        this.minTerm = minTerm;
    }

    /** The leader whose log end offset is still needed; empty if none is. */
    OptionalInt leaderToQuery(RaftReplica running) {
        LeaderAndEpoch leader = running.client().leaderAndEpoch();
        return leader.epoch() >= minTerm && leader.epoch() != term ? leader.leaderId() : OptionalInt.empty();
    }

    void update(int node, VoterHistory history) {
        if (history.leader() == node && history.term() >= minTerm) {
            term = history.term();
            end = history.logEnd();
        }
    }

    boolean isDone(RaftReplica running) {
        return term >= 0 && running.hasAllOf(term, end);
    }
}
