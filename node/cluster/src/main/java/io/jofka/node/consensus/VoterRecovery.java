package io.jofka.node.consensus;

import io.jofka.node.common.Network;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Brings a node with an empty metadata folder into the quorum (docs/internals/decisions/0012-wiped-voters.md). It founds
 * the cluster if no controller has a history, and otherwise follows under a new directory id. If the voters then have its node
 * id with another directory id, it has lost a disk, and takes that id once it has reached a {@link CatchUpTarget}. It never
 * waits for the network, so that simulations can run it. Not thread-safe.
 */
final class VoterRecovery {
    /** The node's folder and engine. Changes are durable on return. */
    interface Host {
        MetadataDirectory.Membership membership();

        /** Null while no engine runs. */
        @Nullable
        RaftReplica replica();

        /** Starts as a first voter. Votes may have been cast up to this term, even by this node before it lost its disk. */
        void bootstrap(int term);

        /** Starts as an observer with a new directory id. */
        void follow(long lineage);

        /** Restarts as the voter with this directory id. */
        void resume(UUID directoryId);
    }

    private final RaftConfig config;
    private final Network net;
    private final Host host;
    private @Nullable CompletableFuture<Map<Integer, VoterHistory>> round;
    private List<Integer> unresponsive = List.of();
    private Optional<CatchUpTarget> target = Optional.empty();

    VoterRecovery(RaftConfig config, Network net, Host host) {
        this.config = config;
        this.net = net;
        this.host = host;
    }

    /** Takes the next step. Returns what the node waits for, if anything. */
    Optional<String> tick() {
        if (!host.membership().canStartWithoutRecovery()) {
            poll(config.voters()).ifPresent(this::join);
            if (host.membership() == MetadataDirectory.Membership.LOST) {
                return waitReason(
                        "this node has lost its metadata, and waits for a controller that has it. If none has, put its folder 'metadata' back");
            }
            return waitReason(
                    "this node has no metadata. It waits for a controller that has it or, in a new cluster, for all"
                            + " controllers, which must have the same server.cluster.peers and no records");
        }
        RaftReplica running = host.replica();
        if (running == null) {
            return Optional.empty();
        }
        Map<Integer, UUID> voters = running.voters();
        UUID lostId = voters.get(config.nodeId());
        if (voters.isEmpty()) {
            return waitReason("this node has no metadata, and waits for an active controller");
        }
        if (lostId == null || lostId.equals(running.identity().directoryId())) {
            return Optional.empty();
        }
        target = target.filter(known -> !known.isOutdated(running))
                .or(() -> poll(voters.keySet())
                        .flatMap(responses -> CatchUpTarget.of(config.nodeId(), voters, responses)));
        if (target.filter(running::hasReached).isPresent()) {
            target = Optional.empty();
            host.resume(lostId);
            return Optional.empty();
        }
        return waitReason(
                "this voter has lost its metadata. It votes again when all other voters have answered and it has"
                        + " caught up with their leader");
    }

    private Optional<String> waitReason(String what) {
        return Optional.of(unresponsive.isEmpty() ? what : what + "; no answer from " + unresponsive);
    }

    private void join(Map<Integer, VoterHistory> responses) {
        Collection<VoterHistory> all = responses.values();
        if (all.stream().anyMatch(VoterHistory::hasMetadata)) {
            // the engine fails if it is told that it leads a term that it does not know
            if (all.stream().noneMatch(response -> response.leader() == config.nodeId())) {
                host.follow(all.stream().mapToLong(VoterHistory::lineage).max().orElseThrow());
            }
        } else if (host.membership() == MetadataDirectory.Membership.NEW
                && config.isVoter()
                && unresponsive.isEmpty()
                && all.stream().allMatch(response -> response.past() == VoterHistory.Past.NONE)
                && all.stream().map(VoterHistory::details).allMatch(this::hasSameFirstVoters)) {
            host.bootstrap(all.stream().mapToInt(VoterHistory::term).max().orElse(0));
        }
    }

    private boolean hasSameFirstVoters(VoterHistory.Details other) {
        Set<Integer> first = other.voters().isEmpty()
                ? Set.copyOf(other.listed())
                : other.voters().keySet();
        return first.equals(Set.copyOf(config.voters()));
    }

    /** Starts a round of requests if none is running, and returns its answers once it has ended. */
    private Optional<Map<Integer, VoterHistory>> poll(Collection<Integer> nodes) {
        List<Integer> others =
                nodes.stream().filter(node -> node != config.nodeId()).toList();
        if (round == null) {
            round = VoterHistory.request(net, others);
        }
        if (!round.isDone()) {
            return Optional.empty();
        }
        Map<Integer, VoterHistory> responses = round.join();
        round = null;
        unresponsive =
                others.stream().filter(node -> !responses.containsKey(node)).toList();
        return Optional.of(responses);
    }
}
