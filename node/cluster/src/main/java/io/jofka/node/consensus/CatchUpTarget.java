package io.jofka.node.consensus;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * How far a voter that lost its disk must catch up before it votes again: to the end of a leader's log, as reported by
 * that leader after the loss. Everything that the voter had acknowledged in an earlier incarnation is below that
 * offset, even if the leader has not counted it yet.
 *
 * @param voters the voter set on which all answers agree
 */
record CatchUpTarget(int term, long end, Map<Integer, UUID> voters) {
    /**
     * Empty unless all other voters have answered, only a minority has lost its disks, the others have the same voter set,
     * and one of them leads the latest term that any of them knows.
     */
    static Optional<CatchUpTarget> of(int self, Map<Integer, UUID> voters, Map<Integer, VoterHistory> responses) {
        int lost = 0;
        for (int node : voters.keySet()) {
            VoterHistory response = responses.get(node);
            if (node == self || (response != null && response.past() != VoterHistory.Past.HISTORY)) {
                lost++;
            } else if (response == null || !response.details().voters().equals(voters)) {
                return Optional.empty();
            }
        }
        if (2 * lost > voters.size()) {
            return Optional.empty();
        }
        int term =
                responses.values().stream().mapToInt(VoterHistory::term).max().orElse(0);
        return responses.entrySet().stream()
                .filter(response -> response.getValue().leader() == response.getKey()
                        && response.getValue().term() == term)
                .findFirst()
                .map(leader -> new CatchUpTarget(term, leader.getValue().logEnd(), voters));
    }

    boolean isOutdated(RaftReplica running) {
        return running.client().leaderAndEpoch().epoch() > term
                || !running.voters().equals(voters);
    }
}
