package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.broker.replica.proto.HandoverRequest;
import io.jofka.node.broker.replica.proto.HandoverResponse;
import io.jofka.node.common.CallFailure;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.runtime.LeaderPauses;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.PlannedLeaderChanges.Leadership;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the appends of partitions while their leaders change as planned. The followers first fetch all that is written, so no record
 * with {@code acks=1} is lost and no append is left with an unknown outcome. Thread-safe.
 */
public final class PlannedHandovers implements LeaderPauses {
    private static final System.Logger LOG = System.getLogger(PlannedHandovers.class.getName());
    private static final Network.Call PAUSE = new Network.Call("HANDOVER_PAUSE", Network.Lane.WAITING);
    private static final Network.Call RESUME = new Network.Call("HANDOVER_RESUME", Network.Lane.WAITING);
    private static final int NETWORK_DELAY_MS = 2_000;
    private static final int OPENING_POLL_MS = 5;

    /** @param controller the node that has numbered it */
    private record PauseId(int controller, long number) {}

    /** The leaders that one request has paused. Its resume may overtake it. */
    private static final class Pause {
        private final List<LeaderReplica> leaders = new ArrayList<>();
        private boolean hasEnded;

        /** Returns the end of the paused log, or nothing if this pause is over. */
        synchronized Optional<CompletableFuture<Long>> add(LeaderReplica leader) {
            if (hasEnded) {
                return Optional.empty();
            }
            leaders.add(leader);
            return Optional.of(leader.query(owner -> owner.pauseAppends(this)));
        }

        synchronized boolean hasEnded() {
            return hasEnded;
        }

        synchronized void end(Predicate<LeaderReplica> resumes) {
            hasEnded = true;
            List<LeaderReplica> resumed = leaders.stream().filter(resumes).toList();
            resumed.forEach(leader -> leader.run(owner -> owner.resumeAppends(this)));
            leaders.removeAll(Set.copyOf(resumed));
        }
    }

    private final int self;
    private final PartitionLookup partitions;
    private final MetadataImages images;
    private final Network net;
    private final Clock clock;
    private final int timeoutMs;
    private final AtomicLong lastNumber;
    private final Map<PauseId, Pause> pauses = new ConcurrentHashMap<>();

    /** @param timeoutMs how long a leader waits for its followers */
    PlannedHandovers(
            int self, PartitionLookup partitions, MetadataImages images, Network net, Clock clock, int timeoutMs) {
        this.self = self;
        this.partitions = partitions;
        this.images = images;
        this.net = net;
        this.clock = clock;
        this.timeoutMs = timeoutMs;
        this.lastNumber = new AtomicLong(clock.nanos());
    }

    /** Ends a pause if the controller fails meanwhile. */
    private int maxPauseMs() {
        return timeoutMs + 2 * NETWORK_DELAY_MS;
    }

    void serve() {
        for (Network.Call call : List.of(PAUSE, RESUME)) {
            net.serve(
                    call,
                    (from, bytes) -> CompletableFuture.completedFuture(HandoverResponse.newBuilder()
                            .setLacksAcknowledged(!handle(
                                    from,
                                    call,
                                    PeerRequests.parse(HandoverRequest.parser(), bytes, "invalid handover")))
                            .build()
                            .toByteArray()));
        }
    }

    @Override
    public CompletableFuture<Boolean> pause(
            Set<Leadership> leaders, long index, CompletableFuture<? extends ControllerReply<?>> reply) {
        return leaders.stream().collect(Collectors.groupingBy(Leadership::leader)).entrySet().stream()
                .map(ofNode -> pauseOn(ofNode.getKey(), ofNode.getValue(), index, reply))
                .reduce(
                        CompletableFuture.completedFuture(true),
                        (all, one) -> all.thenCombine(one, Boolean::logicalAnd));
    }

    private CompletableFuture<Boolean> pauseOn(
            int node, List<Leadership> leaders, long index, CompletableFuture<? extends ControllerReply<?>> reply) {
        HandoverRequest numbered = HandoverRequest.newBuilder()
                .setNumber(lastNumber.incrementAndGet())
                .build();
        HandoverRequest.Builder request = numbered.toBuilder().setMetadataIndex(index);
        leaders.stream()
                .map(Leadership::partition)
                .forEach(id -> request.addPartitionsBuilder()
                        .setTopicHigh(id.topicId().getMostSignificantBits())
                        .setTopicLow(id.topicId().getLeastSignificantBits())
                        .setPartition(id.partition()));
        var _ = reply.thenAccept(outcome -> {
            if (!(outcome instanceof ControllerReply.Failed<?> failed && failed.fault() == Fault.OUTCOME_UNKNOWN)) {
                long committed = outcome instanceof ControllerReply.Done<?> done ? done.index() : 0;
                var _ = send(
                        node,
                        RESUME,
                        numbered.toBuilder().setMetadataIndex(committed).build());
            }
        });
        return send(node, PAUSE, request.build());
    }

    /** Leaves the work to another thread, since the controller's must not wait for a connection. */
    private CompletableFuture<Boolean> send(int node, Network.Call call, HandoverRequest request) {
        if (node == self) {
            return CompletableFuture.supplyAsync(() -> handle(self, call, request), Thread::startVirtualThread);
        }
        return CompletableFuture.supplyAsync(request::toByteArray, Thread::startVirtualThread)
                .thenCompose(bytes -> net.call(node, call, bytes, timeoutMs + NETWORK_DELAY_MS))
                .thenApply(bytes -> !PeerRequests.parse(HandoverResponse.parser(), bytes, "invalid handover")
                        .getLacksAcknowledged())
                .exceptionally(failure -> {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "Node {0} has not confirmed {1}: {2}",
                            node,
                            call,
                            failure.getMessage());
                    // a node that is gone cannot pause
                    return CallFailure.of("", failure).notExecuted();
                });
    }

    /** Returns false if followers lack acknowledged records. */
    private boolean handle(int from, Network.Call call, HandoverRequest request) {
        Pause pause = pauses.computeIfAbsent(new PauseId(from, request.getNumber()), this::newPause);
        try {
            if (call.equals(PAUSE)) {
                long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
                boolean _ = images.await(request.getMetadataIndex(), timeoutMs);
                return awaitFollowers(pause, pauseLeaders(pause, request, deadlineNanos), deadlineNanos);
            } else if (images.await(request.getMetadataIndex(), maxPauseMs())) {
                // a replaced leader stays paused: it is about to close, which rejects its held appends
                pause.end(leader -> isLeader(leader.partition()));
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private Pause newPause(PauseId id) {
        Pause pause = new Pause();
        CompletableFuture.delayedExecutor(maxPauseMs(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    pauses.remove(id);
                    pause.end(leader -> leader.offline() == null);
                });
        return pause;
    }

    private boolean isLeader(TopicPartition partition) {
        return images.current()
                .partition(partition)
                .filter(now -> now.leader() == self)
                .isPresent();
    }

    /** Returns the ends of the logs. A leader that is still opening would take appends afterwards, so this waits for it. */
    private Map<LeaderReplica, CompletableFuture<Long>> pauseLeaders(
            Pause pause, HandoverRequest request, long deadlineNanos) throws InterruptedException {
        Map<LeaderReplica, CompletableFuture<Long>> ends = new HashMap<>();
        Set<TopicPartition> left = request.getPartitionsList().stream()
                .map(one -> new TopicPartition(new UUID(one.getTopicHigh(), one.getTopicLow()), one.getPartition()))
                .collect(Collectors.toSet());
        while (true) {
            left = left.stream()
                    .filter(partition -> !tryPause(pause, partition, ends))
                    .collect(Collectors.toSet());
            if (left.isEmpty() || pause.hasEnded() || clock.nanos() - deadlineNanos >= 0) {
                warnOf(List.copyOf(left), pause);
                return ends;
            }
            boolean _ = images.await(images.current().index() + 1, OPENING_POLL_MS);
        }
    }

    /** Returns false if the leader is not open yet. */
    private boolean tryPause(Pause pause, TopicPartition partition, Map<LeaderReplica, CompletableFuture<Long>> ends) {
        return switch (partitions.find(partition)) {
            case Found.Here(LeaderReplica leader)
            when leader.offline() == null -> {
                pause.add(leader).ifPresent(end -> ends.put(leader, end));
                yield true;
            }
            // an earlier leadership is still closing
            case Found.Here(LeaderReplica leader) -> !isReopening(partition, leader.offline());
            case Found.Opening _ -> false;
            case Found.NotHere(Fault fault, String detail) ->
                !isReopening(partition, new LeaderReplica.Offline(fault, detail));
        };
    }

    private boolean isReopening(TopicPartition partition, LeaderReplica.@Nullable Offline why) {
        return why != null
                && (why.fault() == Fault.NOT_LEADER || why.fault() == Fault.LEADER_NOT_AVAILABLE)
                && isLeader(partition);
    }

    private boolean awaitFollowers(Pause pause, Map<LeaderReplica, CompletableFuture<Long>> ends, long deadlineNanos) {
        List<TopicPartition> unreplicated = new ArrayList<>();
        ends.forEach((leader, paused) -> {
            long end = paused.orTimeout(Math.max(1, deadlineNanos - clock.nanos()), TimeUnit.NANOSECONDS)
                    .exceptionally(_ -> leader.offsets().logEndOffset())
                    .join();
            leader.awaitHighWatermark(end, deadlineNanos);
            if (leader.offsets().highWatermark() < leader.earlyAcks().end()) {
                unreplicated.add(leader.partition());
            }
        });
        warnOf(unreplicated, pause);
        return unreplicated.isEmpty();
    }

    private static void warnOf(List<TopicPartition> unreplicated, Pause pause) {
        if (!unreplicated.isEmpty() && !pause.hasEnded()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The newest records of {0} partitions, such as {1}, are not replicated within jofka.replica.handover-timeout for a change of the leader. If it goes ahead, those with acks=1 may be lost.",
                    unreplicated.size(),
                    unreplicated.getFirst());
        }
    }
}
