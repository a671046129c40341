package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;

/** Reads the state of the quorum from a running engine. Only the leader knows the log end offsets of the voters. */
final class EngineStatus {
    private static final System.Logger LOGGER = System.getLogger(EngineStatus.class.getName());
    private static final int WAIT_MS = 3_000;

    private EngineStatus() {}

    static QuorumView of(RaftReplica replica, RaftConfig config, Clock clock) {
        int nodeId = config.nodeId();
        KafkaRaftClient<byte[]> client = replica.client();
        LeaderAndEpoch leader = client.leaderAndEpoch();
        QuorumMembers members = leader.isLeader(nodeId) ? describeQuorum(client, clock) : membersFromLog(replica);
        return new QuorumView(
                nodeId,
                leader.epoch(),
                leader.leaderId().orElse(-1),
                client.logEndOffset(),
                client.highWatermark().orElse(0),
                members.voters(),
                members.observers(),
                checkpoint(replica));
    }

    private record QuorumMembers(List<QuorumView.Voter> voters, List<QuorumView.Voter> observers) {
        private static final QuorumMembers UNKNOWN = new QuorumMembers(List.of(), List.of());
    }

    private static QuorumMembers membersFromLog(RaftReplica replica) {
        return new QuorumMembers(
                replica.voters().entrySet().stream()
                        .map(voter -> new QuorumView.Voter(voter.getKey(), voter.getValue(), -1, -1, -1))
                        .toList(),
                List.of());
    }

    private static Optional<QuorumView.Checkpoint> checkpoint(RaftReplica replica) {
        Optional<OffsetAndEpoch> latest = replica.log().latestSnapshotId();
        if (latest.isEmpty() || latest.get().offset() == 0) {
            return Optional.empty();
        }
        long size = replica.log()
                .readSnapshot(latest.get())
                .map(RawSnapshotReader::sizeInBytes)
                .orElse(0L);
        return Optional.of(new QuorumView.Checkpoint(
                latest.get().offset() - 1, latest.get().epoch(), size));
    }

    private static QuorumMembers describeQuorum(KafkaRaftClient<byte[]> client, Clock clock) {
        DescribeQuorumRequestData request = new DescribeQuorumRequestData()
                .setTopics(List.of(new DescribeQuorumRequestData.TopicData()
                        .setTopicName("__cluster_metadata")
                        .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData().setPartitionIndex(0)))));
        RaftRequest.Inbound inbound =
                new RaftRequest.Inbound(VoterDirectory.LISTENER, 0, (short) 2, request, clock.wallMs());
        try {
            RaftResponse.Outbound response =
                    client.handle(inbound).toCompletableFuture().get(WAIT_MS, TimeUnit.MILLISECONDS);
            if (response.data() instanceof DescribeQuorumResponseData data
                    && data.errorCode() == 0
                    && !data.topics().isEmpty()) {
                var partition = data.topics().getFirst().partitions().getFirst();
                return new QuorumMembers(
                        partition.currentVoters().stream()
                                .map(EngineStatus::voter)
                                .toList(),
                        partition.observers().stream().map(EngineStatus::voter).toList());
            }
            return QuorumMembers.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return QuorumMembers.UNKNOWN;
        } catch (ExecutionException | TimeoutException e) {
            LOGGER.log(System.Logger.Level.WARNING, "cannot get the quorum state from the Raft engine", e);
            return QuorumMembers.UNKNOWN;
        }
    }

    private static QuorumView.Voter voter(DescribeQuorumResponseData.ReplicaState state) {
        Uuid directory = state.replicaDirectoryId();
        return new QuorumView.Voter(
                state.replicaId(),
                new UUID(directory.getMostSignificantBits(), directory.getLeastSignificantBits()),
                state.logEndOffset(),
                state.lastFetchTimestamp(),
                state.lastCaughtUpTimestamp());
    }
}
