package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.replica.Broker;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.coordinator.CoordinatorMetrics;
import io.jofka.node.coordinator.PartitionShardLog;
import io.jofka.node.coordinator.ShardClient;
import io.jofka.node.coordinator.ShardCoordinators;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.coordinator.ShardRouter;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.shard.ShardMachine;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** This node's access to all groups of the cluster, and its part in coordinating them. Thread-safe. */
public final class GroupCoordination implements ConsumerGroups, AutoCloseable {
    private final ShardedTopic<GroupRequest<?>, GroupRecord> offsets;
    private final ShardClient<GroupRequest<?>> client;
    private final ShardRouter<GroupRequest<?>> router;
    private volatile OtherGroups others = OtherGroups.NONE;
    private volatile Predicate<String> isBeingRestored = _ -> false;

    /** @param expectedBrokers see {@link io.jofka.node.broker.InternalTopic} */
    public GroupCoordination(
            NodeContext node,
            Broker broker,
            MetadataServices metadata,
            Network net,
            GroupKind kind,
            int expectedBrokers) {
        this.offsets = new ShardedTopic<>(
                node,
                metadata,
                kind,
                RebalanceNotifier.of(PartitionShardLog.of(broker, GroupKind.CODEC), node.events()),
                kind.config().shards(),
                expectedBrokers);
        CoordinatorMetrics metrics = offsets.metrics();
        ShardCoordinators<GroupRequest<?>, GroupRecord> shards = offsets.localCoordinators();
        metrics.gauge("jofka.groups.shards", "Shards that this node coordinates", shards, ShardCoordinators::count);
        metrics.gauge(
                "jofka.groups.groups",
                "Groups that this node coordinates",
                shards,
                all -> all.sum(ShardMachine.ShardStats::entries));
        metrics.gauge(
                "jofka.groups.members",
                "Members of the groups that this node coordinates",
                shards,
                all -> all.sum(ShardMachine.ShardStats::active));
        this.client = new ShardClient<>(
                node.nodeId(),
                net,
                kind,
                (shard, request, timeoutMs) -> request instanceof ListGroups list
                        ? listHere(list, timeoutMs).thenApply(listing -> listing)
                        : shards.ask(shard, request, timeoutMs));
        this.router = offsets.router(client);
    }

    public void shareNamesWith(OtherGroups groups) {
        others = groups;
    }

    public void holdBackConsumersOf(Predicate<String> groupsBeingRestored) {
        isBeingRestored = groupsBeingRestored;
    }

    /** A consumer joins or, if it assigns its partitions itself, asks for their stable offsets. */
    private static boolean startsConsumer(GroupRequest<?> request) {
        return switch (request) {
            case GroupRequest.JoinGroup _ -> true;
            case GroupRequest.ConsumerHeartbeat heartbeat -> heartbeat.epoch() == GroupRequest.ConsumerHeartbeat.JOIN;
            case GroupRequest.StreamsHeartbeat heartbeat -> heartbeat.epoch() == GroupRequest.ConsumerHeartbeat.JOIN;
            case GroupRequest.FetchOffsets fetch ->
                fetch.partitions().isPresent() && fetch.whilePending() != GroupRequest.WhilePending.IGNORE;
            case GroupRequest<?> _ -> false;
        };
    }

    @Override
    public OtherGroups others() {
        return others;
    }

    /** Starts to coordinate the shards that this node leads. */
    public void start() {
        router.start();
    }

    @Override
    @SuppressWarnings("unchecked") // a machine returns the answer type of the request
    public <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(GroupRequest<A> request, int timeoutMs) {
        if (others.has(request.group())) {
            return CompletableFuture.completedFuture(Outcome.rejected(
                    Fault.GROUP_ID_NOT_FOUND, "Group " + request.group() + " is a queue, not a consumer group."));
        }
        if (startsConsumer(request) && isBeingRestored.test(request.group())) {
            return CompletableFuture.completedFuture(Outcome.rejected(
                    Fault.COORDINATOR_LOAD_IN_PROGRESS,
                    "The offsets of the group are being restored. If that was interrupted, repeat the restore."));
        }
        return router.ask(request, timeoutMs).thenApply(outcome -> (Outcome<A>) outcome);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> list(ListGroups request, int timeoutMs) {
        return GroupListings.merged(
                offsets.askCoordinators((leader, shard) -> client.send(leader, shard, request, timeoutMs)));
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(ListGroups request, int timeoutMs) {
        return GroupListings.merged(offsets.localCoordinators().askAll(request, timeoutMs));
    }

    @Override
    public OptionalInt coordinatorEpoch(String group) {
        return offsets.shard(group).stream()
                .mapToInt(shard -> shard.state().leaderEpoch())
                .findFirst();
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String group, int timeoutMs) {
        return offsets.locate(group, timeoutMs);
    }

    @Override
    public void close() {
        offsets.close();
    }
}
