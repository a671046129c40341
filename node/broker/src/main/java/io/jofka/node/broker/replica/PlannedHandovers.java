package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.replica.proto.HandoverRequest;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.PlannedLeaderChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pauses the appends of partitions while their leaders change as planned. The followers first fetch all that is written, so no record
 * with {@code acks=1} is lost and no append is left with an unknown outcome. A node that is too slow does not prevent the change. Thread-safe.
 */
public final class PlannedHandovers {
    private static final System.Logger LOG = System.getLogger(PlannedHandovers.class.getName());
    private static final Network.Call PAUSE = new Network.Call("HANDOVER_PAUSE", Network.Lane.WAITING);
    private static final Network.Call RESUME = new Network.Call("HANDOVER_RESUME", Network.Lane.WAITING);
    private static final int REPLICATION_TIMEOUT_MS = 2_000;
    private static final int CALL_TIMEOUT_MS = 2_500;

    /** Ends a pause if the controller fails meanwhile. */
    private static final int MAX_PAUSE_MS = 5_000;

    /** @param controller the node that has numbered it */
    private record PauseId(int controller, long number) {}

    private final int self;
    private final LeaderReplicas leaders;
    private final MetadataImages images;
    private final Network net;
    private final Clock clock;
    private final AtomicLong lastNumber;
    private final Map<PauseId, List<LeaderReplica>> pauses = new ConcurrentHashMap<>();

    PlannedHandovers(int self, LeaderReplicas leaders, MetadataImages images, Network net, Clock clock) {
        this.self = self;
        this.leaders = leaders;
        this.images = images;
        this.net = net;
        this.clock = clock;
        this.lastNumber = new AtomicLong(clock.nanos());
    }

    void serve() {
        for (Network.Call call : List.of(PAUSE, RESUME)) {
            net.serve(call, (from, bytes) -> {
                handle(from, call, PeerRequests.parse(HandoverRequest.parser(), bytes, "invalid handover"));
                return CompletableFuture.completedFuture(new byte[0]);
            });
        }
    }

    /** Completes when the leaders that the command may replace have paused or timed out. They resume after the reply. Never blocks. */
    public CompletableFuture<?> prepare(
            MetadataCommand<?> command, CompletableFuture<? extends ControllerReply<?>> reply) {
        return CompletableFuture.allOf(PlannedLeaderChanges.of(images.current(), command).entrySet().stream()
                .map(leader -> prepareOn(leader.getKey(), leader.getValue(), reply))
                .toArray(CompletableFuture[]::new));
    }

    /** Blocks until this node's partitions have paused or timed out. Returns what resumes those that no other node has taken. */
    public Runnable prepareShutdown() {
        PauseId id = new PauseId(self, lastNumber.incrementAndGet());
        pause(id, PlannedLeaderChanges.transferableFrom(images.current(), self).toList());
        return () -> resume(id);
    }

    private CompletableFuture<?> prepareOn(
            int node, List<TopicPartition> partitions, CompletableFuture<? extends ControllerReply<?>> reply) {
        long number = lastNumber.incrementAndGet();
        HandoverRequest.Builder request = HandoverRequest.newBuilder().setNumber(number);
        partitions.forEach(id -> request.addPartitionsBuilder()
                .setTopicHigh(id.topicId().getMostSignificantBits())
                .setTopicLow(id.topicId().getLeastSignificantBits())
                .setPartition(id.partition()));
        CompletableFuture<?> paused = send(node, PAUSE, request.build());
        var _ = paused.thenAcceptBoth(reply, (_, outcome) -> {
            if (!(outcome instanceof ControllerReply.Failed<?> failed && failed.fault() == Fault.OUTCOME_UNKNOWN)) {
                long index = outcome instanceof ControllerReply.Done<?> done ? done.index() : 0;
                var _ = send(
                        node,
                        RESUME,
                        HandoverRequest.newBuilder()
                                .setNumber(number)
                                .setMetadataIndex(index)
                                .build());
            }
        });
        return paused;
    }

    private CompletableFuture<?> send(int node, Network.Call call, HandoverRequest request) {
        if (node == self) {
            return CompletableFuture.runAsync(() -> handle(self, call, request), Thread::startVirtualThread);
        }
        return net.call(node, call, request.toByteArray(), CALL_TIMEOUT_MS).exceptionally(failure -> {
            LOG.log(System.Logger.Level.INFO, "Node {0} has not confirmed {1}: {2}", node, call, failure.getMessage());
            return new byte[0];
        });
    }

    private void handle(int from, Network.Call call, HandoverRequest request) {
        PauseId id = new PauseId(from, request.getNumber());
        try {
            if (call.equals(PAUSE)) {
                pause(
                        id,
                        request.getPartitionsList().stream()
                                .map(one -> new TopicPartition(
                                        new UUID(one.getTopicHigh(), one.getTopicLow()), one.getPartition()))
                                .toList());
            } else if (images.await(request.getMetadataIndex(), MAX_PAUSE_MS)) {
                resume(id);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause(PauseId id, List<TopicPartition> partitions) {
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(REPLICATION_TIMEOUT_MS);
        Map<LeaderReplica, CompletableFuture<Long>> ends = new HashMap<>();
        for (TopicPartition partition : Set.copyOf(partitions)) {
            Optional.ofNullable(leaders.get(partition))
                    .map(LedPartition::leader)
                    .filter(leader -> leader.offline() == null)
                    .ifPresent(leader -> ends.put(
                            leader,
                            leader.query(owner -> owner.pauseAppends(id))
                                    .orTimeout(REPLICATION_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                                    .exceptionally(_ -> leader.offsets().logEndOffset())));
        }
        pauses.put(id, List.copyOf(ends.keySet()));
        CompletableFuture.delayedExecutor(MAX_PAUSE_MS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    pauses.remove(id);
                    ends.keySet().stream()
                            .filter(leader -> leader.offline() == null)
                            .forEach(leader -> leader.run(owner -> owner.resumeAppends(id)));
                });
        List<TopicPartition> unreplicated = new ArrayList<>();
        ends.forEach((leader, end) -> {
            leader.awaitHighWatermark(end.join(), deadlineNanos);
            if (leader.offsets().highWatermark() < end.join()) {
                unreplicated.add(leader.partition());
            }
        });
        if (!unreplicated.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The newest records of {0} partitions, such as {1}, are not replicated before a change of the leader. Those with acks=1 may be lost.",
                    unreplicated.size(),
                    unreplicated.getFirst());
        }
    }

    /** A replaced leader stays paused: it is about to close, which rejects its held appends. */
    private void resume(PauseId id) {
        for (LeaderReplica leader : pauses.getOrDefault(id, List.of())) {
            if (images.current()
                    .partition(leader.partition())
                    .filter(now -> now.leader() == self)
                    .isPresent()) {
                leader.run(owner -> owner.resumeAppends(id));
            }
        }
    }
}
