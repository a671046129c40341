package io.jofka.node.live;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What the live edge stands on, for a node of a cluster in which node 1 is the controller; a test says what is stored. */
public final class QuietNode implements MetadataImages, QuorumAdmin, ReplicaDescriptions, ConsumerGroups {
    /** Ends of partitions as their leaders have them; each has a kilobyte of log. */
    public final Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();

    /** Committed offsets of the groups that this node coordinates. */
    public final Map<String, Map<TopicPartition, Long>> committed = new ConcurrentHashMap<>();

    public volatile List<LogDirectory> directories = List.of();

    private final ClusterImage image;

    public QuietNode(List<TopicImage> topics, Integer... nodes) {
        List<NodeImage> registered = Stream.of(nodes)
                .map(id -> new NodeImage(id, new UUID(0, id), true, true, false, "", Map.of(), List.of()))
                .toList();
        this.image = new Fixed(topics, registered);
    }

    private record Fixed(List<TopicImage> topics, List<NodeImage> nodes) implements BareImage {
        @Override
        public long index() {
            return 1;
        }

        @Override
        public Map<String, String> nodeConfigs(String nodeId) {
            return Map.of();
        }
    }

    @Override
    public ClusterImage current() {
        return image;
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        return true;
    }

    @Override
    public void onChange(MetadataImages.Listener listener) {
        listener.changed(image, image);
    }

    @Override
    public List<Snapshot> snapshots() {
        return List.of();
    }

    @Override
    public RaftSummary raftSummary() {
        return new RaftSummary(3, 1, -1, "follower", 10, 9);
    }

    @Override
    public Status status() {
        throw new UnsupportedOperationException("not asked here");
    }

    @Override
    public CompletableFuture<Quorum> quorum() {
        throw new UnsupportedOperationException("not asked here");
    }

    @Override
    public CompletableFuture<ChangeResult> setVoter(int node, boolean votes, boolean dryRun) {
        return transfer(node, 0);
    }

    @Override
    public CompletableFuture<ChangeResult> transfer(int node, int timeoutMs) {
        throw new UnsupportedOperationException("not asked here");
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        throw new UnsupportedOperationException("not asked here");
    }

    @Override
    public List<LogDirectory> directories() {
        return directories;
    }

    @Override
    public Optional<Replica> replica(TopicPartition partition) {
        return Optional.empty();
    }

    @Override
    public List<Replica> replicas() {
        return List.of();
    }

    @Override
    public List<ProducerEntry> producers(TopicPartition partition) {
        return List.of();
    }

    @Override
    public List<Optional<LeaderDescription>> describeLeaders(List<TopicPartition> partitions) {
        return partitions.stream()
                .map(partition -> Optional.ofNullable(ends.get(partition))
                        .map(end ->
                                new LeaderDescription(new PartitionOffsets(0, end, end, end, 0), 1_024, "", List.of())))
                .toList();
    }

    @Override
    public CompletableFuture<Optional<LogEnd>> logEnd(int node, TopicPartition partition) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    @SuppressWarnings("unchecked") // only offsets are asked for, and they are what that request is answered
    public <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(GroupRequest<A> request, int timeoutMs) {
        if (request instanceof GroupRequest.DescribeGroup) {
            return CompletableFuture.completedFuture(new Outcome.Ok<>((A) new GroupResponse.Description(
                    request.group(), GroupType.CONSUMER, GroupState.STABLE, 1, 1, "consumer", "", List.of(), 0)));
        }
        assertThat(request, instanceOf(GroupRequest.FetchOffsets.class));
        List<CommittedOffset> offsets = committed.getOrDefault(request.group(), Map.of()).entrySet().stream()
                .map(one -> new NewOffset(one.getKey(), one.getValue(), OptionalInt.empty(), ""))
                .map(offset -> new CommittedOffset(offset, 0))
                .toList();
        return CompletableFuture.completedFuture(new Outcome.Ok<>((A) new GroupResponse.Offsets(offsets)));
    }

    @Override
    public CompletableFuture<Outcome<GroupResponse.Listing>> list(GroupRequest.ListGroups request, int timeoutMs) {
        return CompletableFuture.completedFuture(new Outcome.Ok<>(new GroupResponse.Listing(committed.keySet().stream()
                .map(group -> new Listed(group, GroupType.CONSUMER, GroupState.STABLE, "consumer"))
                .toList())));
    }

    @Override
    public CompletableFuture<Outcome<GroupResponse.Listing>> listHere(GroupRequest.ListGroups request, int timeoutMs) {
        return list(request, timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String group, int timeoutMs) {
        return CompletableFuture.completedFuture(new ShardLocation.At(1));
    }

    @Override
    public OptionalInt coordinatorEpoch(String group) {
        return OptionalInt.empty();
    }

    @Override
    public Controllers controllers() {
        throw new UnsupportedOperationException();
    }
}
