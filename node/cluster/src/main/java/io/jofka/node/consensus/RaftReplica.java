package io.jofka.node.consensus;

import io.jofka.node.common.Network;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.ExternalKRaftMetrics;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.errors.BufferAllocationException;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotWriter;

/**
 * A node's Raft engine and its connection to other nodes. It has no thread of its own: a driver thread or a simulation
 * polls the client. Thread-safe.
 */
final class RaftReplica {
    private static final System.Logger LOGGER = System.getLogger(RaftReplica.class.getName());
    private static final int SNAPSHOT_BATCH = 500;
    /** The engine rejects batches of more than 8 MiB. */
    private static final int SNAPSHOT_BATCH_BYTES = 1 << 20;

    /** Share of the fetch timeout for which a leader may hold a fetch. */
    private static final double FETCH_WAIT = 0.4;

    private final RaftConfig config;
    private final ReplicaIdentity identity;
    private final Time time;
    private final RaftLog log;
    private final ElectionObserver elections;
    private final RaftChannel channel;
    private final KafkaRaftClient<byte[]> client;
    /** The last term whose leader was reported dead to the engine, once per term. */
    private final AtomicInteger endedTerm = new AtomicInteger(-1);

    /** @param engine creates the client for a channel */
    RaftReplica(
            RaftConfig config,
            ReplicaIdentity identity,
            RaftLog log,
            Time time,
            Network net,
            ElectionObserver elections,
            Function<NetworkChannel, KafkaRaftClient<byte[]>> engine) {
        this.config = config;
        this.identity = identity;
        this.log = log;
        this.time = time;
        this.elections = elections;
        this.channel = new RaftChannel(net, elections, this::rejected, (int) (FETCH_WAIT * config.fetchMs()));
        this.client = engine.apply(channel);
    }

    /** Reads the log and the vote; must be called first. */
    void initialize(QuorumStateStore votes, Metrics metrics) {
        votes.readElectionState()
                .filter(state -> state.hasLeader() && !state.isLeader(config.nodeId()))
                .flatMap(this::correctedElectionState)
                .ifPresent(state -> votes.writeElectionState(state, KRaftVersion.KRAFT_VERSION_1));
        client.initialize(Map.of(), votes, metrics, new IgnoredStaticVoters());
    }

    /**
     * Returns the election state to store instead, if the engine would fail soon after starting with this one;
     * otherwise empty.
     */
    private Optional<ElectionState> correctedElectionState(ElectionState state) {
        Optional<ReplicaKey> vote = state.optionalVotedKey();
        if (log.endOffset().offset() == 0 && log.latestSnapshotId().isEmpty()) {
            // without voters in its log, the engine does not know the leader's address and fails when the leader
            // responds
            return Optional.of(vote.map(key -> ElectionState.withVotedCandidate(state.epoch(), key, Set.of()))
                    .orElseGet(() -> ElectionState.withUnknownLeader(state.epoch(), Set.of())));
        }
        // a candidate that lost would stand again in the same term, and fail when it learns of the leader; the vote can
        // be discarded: a majority has elected the leader of this term, so no other node can win it
        return vote.filter(key -> key.id() == config.nodeId())
                .map(own ->
                        ElectionState.withElectedLeader(state.epoch(), state.leaderId(), Optional.empty(), Set.of()));
    }

    /** Prevents a voter that lost its vote file from voting twice in any term up to this one. */
    static void skipVotes(QuorumStateStore votes, int term) {
        if (term > 0) {
            votes.writeElectionState(ElectionState.withUnknownLeader(term + 1, Set.of()), KRaftVersion.KRAFT_VERSION_1);
        }
    }

    KafkaRaftClient<byte[]> client() {
        return client;
    }

    RaftLog log() {
        return log;
    }

    /** Passes a message from another node to the engine. */
    CompletableFuture<byte[]> receive(byte[] bytes) {
        RaftWire.Versioned request = RaftWire.readRequest(bytes);
        if (request.message() instanceof ApiVersionsRequestData) {
            return CompletableFuture.completedFuture(
                    RaftWire.response(VoterDirectory.apiVersions(config.isVoter()), request.version()));
        }
        if (request.message() instanceof EndQuorumEpochRequestData end) {
            channel.onLeaderResigned(end, config.nodeId());
        }
        var inbound = new RaftRequest.Inbound(
                VoterDirectory.LISTENER, 0, request.version(), request.message(), time.milliseconds());
        return client.handle(inbound)
                .thenApply(answer -> {
                    var response = VoterChangeGuard.correct(this, request.message(), answer.data());
                    elections.responded(request.message(), response);
                    return RaftWire.response(response, request.version());
                })
                .toCompletableFuture();
    }

    /** See {@link MetadataLog#append}; {@link EngineListener} reports commits to {@code waiting}. */
    CompletableFuture<Long> append(PendingCommits waiting, int term, List<byte[]> records) {
        try {
            CompletableFuture<Long> done = waiting.append(term, () -> client.prepareAppend(term, records));
            client.schedulePreparedAppend();
            return done;
        } catch (NotLeaderException e) {
            return CompletableFuture.failedFuture(new MetadataLog.NotLeader("this node does not lead in term " + term));
        } catch (RecordBatchTooLargeException | BufferAllocationException e) {
            return CompletableFuture.failedFuture(
                    new MetadataLog.TooLarge("the change does not fit into one metadata batch"));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new MetadataLog.NotLeader("term " + term + " has ended"));
        }
    }

    /** See {@link MetadataLog#snapshot}. */
    boolean snapshot(long index, int term, Iterator<byte[]> records, long wallMs) {
        Optional<SnapshotWriter<byte[]>> created = client.createSnapshot(new OffsetAndEpoch(index + 1, term), wallMs);
        if (created.isEmpty()) {
            return false;
        }
        try (SnapshotWriter<byte[]> writer = created.get()) {
            writeAll(writer, records);
        }
        return true;
    }

    /** Completes a snapshot with these records. */
    static void writeAll(SnapshotWriter<byte[]> writer, Iterator<byte[]> records) {
        List<byte[]> batch = new ArrayList<>(SNAPSHOT_BATCH);
        int bytes = 0;
        while (records.hasNext()) {
            batch.add(records.next());
            bytes += batch.getLast().length;
            if (batch.size() == SNAPSHOT_BATCH || bytes >= SNAPSHOT_BATCH_BYTES || !records.hasNext()) {
                writer.append(List.copyOf(batch));
                batch.clear();
                bytes = 0;
            }
        }
        writer.freeze();
    }

    /** Resigns as leader of the term and asks the successor to stand for election first. */
    void transfer(int term, int successor) {
        channel.setSuccessor(term, successor);
        client.resign(term);
    }

    /** See {@link MetadataLog#raftState}. */
    MetadataLog.RaftState raftState() {
        LeaderAndEpoch leader = client.leaderAndEpoch();
        int votedFor = elections.votedFor(leader.epoch());
        return new MetadataLog.RaftState(
                leader.epoch(),
                leader.leaderId().orElse(-1),
                votedFor,
                role(leader, votedFor),
                client.logEndOffset(),
                client.highWatermark().orElse(0));
    }

    /** Whether the engine counts this node as a voter. */
    boolean isActiveVoter() {
        return identity.directoryId().equals(voters().get(config.nodeId()));
    }

    /** Directory ids by node, from the last voter record of the log; it may not be committed yet. */
    Map<Integer, UUID> voters() {
        return EngineVoters.directories(EngineVoters.of(client));
    }

    ReplicaIdentity identity() {
        return identity;
    }

    private MetadataLog.Role role(LeaderAndEpoch leader, int votedFor) {
        if (!isActiveVoter()) {
            return MetadataLog.Role.OBSERVER;
        }
        if (leader.isLeader(config.nodeId())) {
            return MetadataLog.Role.LEADER;
        }
        boolean isCandidate = leader.leaderId().isEmpty() && votedFor == config.nodeId();
        return isCandidate ? MetadataLog.Role.CANDIDATE : MetadataLog.Role.FOLLOWER;
    }

    VoterHistory history() {
        boolean history = client.logEndOffset() > 0 || log.lastFetchedEpoch() > 0;
        VoterHistory.Past past = history ? VoterHistory.Past.HISTORY : VoterHistory.Past.NONE;
        LeaderAndEpoch leader = client.leaderAndEpoch();
        return new VoterHistory(
                isActiveVoter() ? past : VoterHistory.Past.LOST,
                leader.epoch(),
                leader.leaderId().orElse(-1),
                client.logEndOffset(),
                new VoterHistory.Details(identity.lineage(), identity.directoryId(), config.voters(), voters()));
    }

    /**
     * Whether the log matches that of the target's leader, whose term is still current. The target must be committed: a
     * candidate with another voter set, which was not asked, can then no longer win with a vote from before the loss.
     */
    boolean hasReached(CatchUpTarget target) {
        return client.leaderAndEpoch().epoch() == target.term()
                && client.highWatermark().orElse(-1) >= target.end()
                && log.lastFetchedEpoch() == target.term();
    }

    /**
     * Called when a node refuses a connection. If it was the leader, it stopped without resigning; the engine then
     * receives the message that the leader would have sent, so that voters need not wait for the fetch timeout. This
     * only makes the election start earlier: voters that still hear from a leader reject the pre-vote (KIP-996).
     */
    private void rejected(int node) {
        LeaderAndEpoch leader = client.leaderAndEpoch();
        int before = endedTerm.get();
        if (isActiveVoter()
                && leader.leaderId().orElse(-1) == node
                && leader.epoch() > before
                && endedTerm.compareAndSet(before, leader.epoch())) {
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "the leader of term {0}, node {1}, refuses connections: starting an election",
                    leader.epoch(),
                    node);
            var _ = client.handle(RaftChannel.endOfTerm(
                    identity.engineClusterId(), leader, List.copyOf(voters().keySet()), time.milliseconds()));
        }
    }

    /**
     * The engine reports here that it read the voters from its log and not from the configuration, which is always the
     * case.
     */
    private static final class IgnoredStaticVoters implements ExternalKRaftMetrics {
        @Override
        public void setIgnoredStaticVoters(boolean ignored) {
            // static voters are never configured
        }
    }
}
