package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.proto.HandoverRequest;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.PlannedLeaderChanges;
import io.jofka.node.partition.LeaderEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets followers fetch the records that a leader has acknowledged with {@code acks=1}, before one of them takes over as planned. A leader
 * or follower that is too slow does not prevent the change. Thread-safe.
 */
public final class PlannedHandovers {
    private static final System.Logger LOG = System.getLogger(PlannedHandovers.class.getName());
    private static final Network.Call CALL = new Network.Call("HANDOVER", Network.Lane.WAITING);
    private static final int REPLICATION_TIMEOUT_MS = 2_000;
    private static final int CALL_TIMEOUT_MS = 2_500;

    /** Covers the commit of the change and its way to the leader. */
    private static final long SUSPENSION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final int self;
    private final LeaderReplicas leaders;
    private final MetadataImages images;
    private final Network net;
    private final Clock clock;

    PlannedHandovers(int self, LeaderReplicas leaders, MetadataImages images, Network net, Clock clock) {
        this.self = self;
        this.leaders = leaders;
        this.images = images;
        this.net = net;
        this.clock = clock;
    }

    void serve() {
        net.serve(CALL, (_, bytes) -> {
            prepareHere(
                    PeerRequests.parse(HandoverRequest.parser(), bytes, "invalid handover").getPartitionsList().stream()
                            .map(one -> new TopicPartition(
                                    new UUID(one.getTopicHigh(), one.getTopicLow()), one.getPartition()))
                            .toList());
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    /** Completes when the leaders that the command replaces are prepared or have timed out. Never blocks. */
    public CompletableFuture<?> prepare(MetadataCommand<?> command) {
        return CompletableFuture.allOf(PlannedLeaderChanges.of(images.current(), command).entrySet().stream()
                .map(leader -> prepareOn(leader.getKey(), leader.getValue()))
                .toArray(CompletableFuture[]::new));
    }

    /** Blocks until all partitions that this node leads are prepared or have timed out. */
    public void prepareShutdown() {
        prepareHere(PlannedLeaderChanges.ledBy(images.current(), self).toList());
    }

    private CompletableFuture<?> prepareOn(int node, List<TopicPartition> partitions) {
        if (node == self) {
            return CompletableFuture.runAsync(() -> prepareHere(partitions), Thread::startVirtualThread);
        }
        HandoverRequest.Builder request = HandoverRequest.newBuilder();
        partitions.forEach(id -> request.addPartitionsBuilder()
                .setTopicHigh(id.topicId().getMostSignificantBits())
                .setTopicLow(id.topicId().getLeastSignificantBits())
                .setPartition(id.partition()));
        return net.call(node, CALL, request.build().toByteArray(), CALL_TIMEOUT_MS)
                .exceptionally(failure -> {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "Node {0} has not confirmed that its records with acks=1 are replicated before other nodes lead: {1}",
                            node,
                            failure.getMessage());
                    return new byte[0];
                });
    }

    private void prepareHere(List<TopicPartition> partitions) {
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(REPLICATION_TIMEOUT_MS);
        Map<LeaderReplica, CompletableFuture<Long>> offsets = new HashMap<>();
        for (TopicPartition id : partitions) {
            Optional.ofNullable(leaders.get(id))
                    .map(LedPartition::leader)
                    .filter(leader -> leader.offline() == null)
                    .ifPresent(leader -> {
                        leader.step(new LeaderEvent.HandoverPlanned<>(clock.nanos() + SUSPENSION_NANOS));
                        offsets.put(
                                leader,
                                leader.query(owner -> owner.machine().handoverOffset())
                                        .orTimeout(REPLICATION_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                                        .exceptionally(_ -> leader.offsets().logEndOffset()));
                    });
        }
        List<TopicPartition> unreplicated = new ArrayList<>();
        offsets.forEach((leader, offset) -> {
            leader.awaitHighWatermark(offset.join(), deadlineNanos);
            if (leader.offsets().highWatermark() < offset.join()) {
                unreplicated.add(leader.partition());
            }
        });
        if (!unreplicated.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Records with acks=1 may be lost: followers have not fetched them before a change of the leader. Partitions: {0}, such as {1}.",
                    unreplicated.size(),
                    unreplicated.getFirst());
        }
    }
}
