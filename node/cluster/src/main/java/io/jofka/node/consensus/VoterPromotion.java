package io.jofka.node.consensus;

import io.jofka.node.common.Network;
import io.jofka.node.consensus.MetadataLog.VoterChange;
import io.jofka.node.consensus.VoterHistory.Details;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Selects the listed controller that the leader makes a voter next (docs/internals/decisions/0020-voter-changes.md). */
final class VoterPromotion {
    /** Two voters survive no failure and need both nodes, so they are only a step on the way to three. */
    private static final int MIN_VOTERS = 3;

    private static final long MAX_LAG_RECORDS = 1_000;

    private VoterPromotion() {}

    /** See {@link MetadataLog#nextVoter}. */
    static CompletableFuture<Optional<VoterChange>> next(
            RaftConfig config, RaftReplica leader, Set<Integer> removed, Network net) {
        Set<Integer> voters = leader.voters().keySet();
        List<Integer> wanted =
                config.voters().stream().filter(node -> !removed.contains(node)).toList();
        if (voters.containsAll(wanted) || wanted.size() < MIN_VOTERS || voters.size() >= RaftConfig.MAX_VOTERS) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Set<Integer> others = new TreeSet<>(voters);
        others.addAll(wanted);
        others.remove(config.nodeId());
        VoterHistory own = leader.history();
        return VoterHistory.request(net, others)
                .thenApply(responses -> select(config.nodeId(), own, wanted, responses));
    }

    static Optional<VoterChange> select(
            int self, VoterHistory own, List<Integer> wanted, Map<Integer, VoterHistory> responses) {
        Details ours = own.details();
        Map<Integer, Details> ready = new TreeMap<>(Map.of(self, ours));
        responses.forEach((node, response) -> {
            Details theirs = response.details();
            if (response.leader() == self
                    && response.logEnd() >= own.logEnd() - MAX_LAG_RECORDS
                    && theirs.voters().equals(ours.voters())
                    && theirs.directoryId().equals(ours.voters().getOrDefault(node, theirs.directoryId()))
                    && (!wanted.contains(node) || theirs.listed().equals(ours.listed()))) {
                ready.put(node, theirs);
            }
        });
        // the new voter must not be needed to make up for a missing majority
        long readyVoters =
                ready.keySet().stream().filter(ours.voters()::containsKey).count();
        if (!ready.keySet().containsAll(wanted)
                || 2 * readyVoters <= ours.voters().size()) {
            return Optional.empty();
        }
        return ready.entrySet().stream()
                .filter(node -> wanted.contains(node.getKey()) && !ours.voters().containsKey(node.getKey()))
                .findFirst()
                .map(node ->
                        new VoterChange(true, node.getKey(), node.getValue().directoryId()));
    }
}
