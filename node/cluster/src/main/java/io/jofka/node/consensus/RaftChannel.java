package io.jofka.node.consensus;

import io.jofka.node.common.Network;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/**
 * Sends the engine's messages to other nodes. Failures become error responses of the protocol, because an exception
 * would stop the engine. Thread-safe.
 */
final class RaftChannel implements NetworkChannel {
    /** The same as the engine's own request timeout. */
    static final int TIMEOUT_MS = 2_000;

    private final Network net;
    private final ElectionObserver elections;
    private final IntConsumer rejected;
    private final int fetchWaitMs;
    private final AtomicInteger correlation = new AtomicInteger();
    private volatile Succession succession = new Succession(-1, -1);
    /** The last term whose leader named this node as its successor. */
    private volatile int inheritedTerm = -1;

    /** The preferred leader after a term. */
    private record Succession(int term, int successor) {}

    /**
     * @param rejected called with the id of each node that refuses a connection
     * @param fetchWaitMs maximum time in ms that a leader may hold a fetch while it has no new records. A pause of the
     *     leader triggers an election if it takes the rest of the fetch timeout
     */
    RaftChannel(Network net, ElectionObserver elections, IntConsumer rejected, int fetchWaitMs) {
        this.fetchWaitMs = fetchWaitMs;
        this.net = net;
        this.elections = elections;
        this.rejected = rejected;
    }

    @Override
    public int newCorrelationId() {
        return correlation.incrementAndGet();
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        ApiMessage data = request.data();
        short apiKey = data.apiKey();
        elections.sent(data);
        if (data instanceof FetchRequestData fetch) {
            fetch.setMaxWaitMs(Math.min(fetch.maxWaitMs(), fetchWaitMs));
        }
        if (data instanceof EndQuorumEpochRequestData end) {
            preferSuccessor(end, succession);
            end.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .findFirst()
                    .ifPresent(partition -> addLeaderEndpoint(end, partition.leaderId()));
        }
        int node = VoterDirectory.id(request.destination());
        return net.call(node, Network.Call.RAFT, RaftWire.request(data), TIMEOUT_MS)
                .thenApply(bytes -> passPreVote(data, RaftWire.readResponse(apiKey, bytes)))
                .exceptionally(failure -> RaftUtil.errorResponse(ApiKeys.forId(apiKey), error(node, failure)))
                .thenApply(answer -> new RaftResponse.Inbound(request.correlationId(), answer, request.destination()));
    }

    /**
     * Makes this node the only preferred candidate when the term ends, so that the other voters wait for a whole
     * election timeout. The engine would list all voters by their log end offset.
     */
    void setSuccessor(int term, int successor) {
        succession = new Succession(term, successor);
    }

    private static void preferSuccessor(EndQuorumEpochRequestData end, Succession wanted) {
        for (EndQuorumEpochRequestData.TopicData topic : end.topics()) {
            for (EndQuorumEpochRequestData.PartitionData partition : topic.partitions()) {
                var successor = partition.preferredCandidates().stream()
                        .filter(one -> one.candidateId() == wanted.successor())
                        .toList();
                if (partition.leaderEpoch() == wanted.term() && !successor.isEmpty()) {
                    partition.setPreferredCandidates(successor);
                }
            }
        }
    }

    /** Notes whether a leader that resigns names this node as the first candidate. */
    void onLeaderResigned(EndQuorumEpochRequestData end, int self) {
        end.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> !partition.preferredCandidates().isEmpty()
                        && partition.preferredCandidates().getFirst().candidateId() == self)
                .forEach(partition -> inheritedTerm = partition.leaderEpoch());
    }

    /**
     * Lets the successor of a leader pass the pre-vote, as Raft's TimeoutNow does. The other followers reject it, since
     * they have just heard from the leader; with four or more voters, the successor would always lose. A pre-vote only
     * protects a working leader: the real vote still compares the logs.
     */
    private ApiMessage passPreVote(ApiMessage request, ApiMessage response) {
        if (request instanceof VoteRequestData vote && response instanceof VoteResponseData answer) {
            var asked = vote.topics().getFirst().partitions().getFirst();
            if (asked.preVote() && asked.replicaEpoch() == inheritedTerm) {
                grant(asked, answer);
            }
        }
        return response;
    }

    /** Turns the rejection of a pre-vote into a grant, unless it has an error or another term. */
    static void grant(VoteRequestData.PartitionData asked, VoteResponseData answer) {
        answer.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == 0 && partition.leaderEpoch() == asked.replicaEpoch())
                .forEach(partition -> partition.setVoteGranted(true));
    }

    /**
     * Adds the leader's address, which the engine omits: a voter that has lost its log would look it up in an empty
     * voter set and fail.
     */
    private static void addLeaderEndpoint(EndQuorumEpochRequestData end, int leader) {
        var address = VoterDirectory.address(leader);
        end.leaderEndpoints()
                .add(new EndQuorumEpochRequestData.LeaderEndpoint()
                        .setName(VoterDirectory.LISTENER.value())
                        .setHost(address.getHostString())
                        .setPort(address.getPort()));
    }

    private Errors error(int node, Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        if (cause instanceof Network.PortClosed) {
            rejected.accept(node);
        }
        // the engine handles all errors alike, but logs any other as unexpected
        return Errors.BROKER_NOT_AVAILABLE;
    }

    @Override
    public ListenerName listenerName() {
        return VoterDirectory.LISTENER;
    }

    @Override
    public void close() {
        // the network belongs to the node
    }

    /**
     * The message that a leader sends when it resigns (EndQuorumEpoch, KIP-595). The voter with the lowest id stands
     * for election first, so that the vote is not split.
     */
    static RaftRequest.Inbound endOfTerm(String clusterId, LeaderAndEpoch leader, List<Integer> voters, long nowMs) {
        int from = leader.leaderId().orElseThrow();
        var partition = new EndQuorumEpochRequestData.PartitionData()
                .setPartitionIndex(0)
                .setLeaderId(from)
                .setLeaderEpoch(leader.epoch())
                .setPreferredCandidates(voters.stream()
                        .filter(voter -> voter != from)
                        .sorted()
                        .map(voter -> new EndQuorumEpochRequestData.ReplicaInfo().setCandidateId(voter))
                        .toList());
        var data = new EndQuorumEpochRequestData()
                .setClusterId(clusterId)
                .setTopics(List.of(new EndQuorumEpochRequestData.TopicData()
                        .setTopicName(RaftEngine.LOG.topic())
                        .setPartitions(List.of(partition))));
        addLeaderEndpoint(data, from);
        return new RaftRequest.Inbound(
                VoterDirectory.LISTENER, 0, ApiKeys.END_QUORUM_EPOCH.latestVersion(), data, nowMs);
    }
}
