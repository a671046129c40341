package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends requests to the coordinator of their key, wherever it is, and retries while it moves, until the caller's
 * timeout. Thread-safe; never blocks.
 */
public final class ShardRouter<Q> {
    /** Takes a request to a shard on this node or another one. The future fails only because of a bug. */
    @FunctionalInterface
    public interface Delivery<Q> {
        CompletableFuture<Outcome<?>> send(int node, TopicPartition shard, Q request, int timeoutMs);
    }

    private final int self;
    private final ShardedTopic<Q, ?> shards;
    private final ShardKind<Q, ?> kind;
    private final MetadataImages images;
    private final Delivery<Q> delivery;

    /** Outstanding answers of other nodes, by shard. */
    private final Map<TopicPartition, Map<Long, CompletableFuture<Outcome<?>>>> outstanding = new ConcurrentHashMap<>();

    private final AtomicLong lastCall = new AtomicLong();

    ShardRouter(
            int self, ShardedTopic<Q, ?> shards, ShardKind<Q, ?> kind, MetadataImages images, Delivery<Q> delivery) {
        this.self = self;
        this.shards = shards;
        this.kind = kind;
        this.images = images;
        this.delivery = delivery;
    }

    /** Starts the topic, too. */
    public void start() {
        shards.start();
        images.onChange(this::changed);
    }

    public CompletableFuture<Outcome<?>> ask(Q request, int timeoutMs) {
        CoordinatorPacing pacing = shards.pacing(timeoutMs);
        return new LeaderCall<>(() -> attempt(request, pacing), kind.retries(request), pacing).start();
    }

    private CompletableFuture<Outcome<?>> attempt(Q request, CoordinatorPacing pacing) {
        Optional<ShardedTopic.Shard> shard = shards.shard(kind.shardKey(request));
        if (shard.isEmpty()) {
            return CompletableFuture.completedFuture(request)
                    .thenComposeAsync(_ -> findTopic(request, pacing), pacing.threads());
        }
        int leader = shard.get().state().leader();
        if (leader < 0) {
            return rejected(Fault.COORDINATOR_NOT_AVAILABLE, shards.noCoordinator());
        }
        CompletableFuture<Outcome<?>> response =
                delivery.send(leader, shard.get().id(), request, leftMs(pacing));
        return leader == self ? response : trackCall(shard.get().id(), leader, response);
    }

    private int leftMs(CoordinatorPacing pacing) {
        return Math.clamp(pacing.leftMs(), 1, kind.attemptMs());
    }

    /** Creates the topic on first use. Blocks. */
    private CompletableFuture<Outcome<?>> findTopic(Q request, CoordinatorPacing pacing) {
        if (kind.createsEntry(request)) {
            return switch (shards.find(kind.shardKey(request), leftMs(pacing))) {
                case ShardLocation.At _ -> attempt(request, pacing);
                case ShardLocation.Nowhere(Fault fault, String detail) -> rejected(fault, detail);
            };
        }
        try {
            if (shards.topic().isConfirmedAbsent(leftMs(pacing))) {
                return CompletableFuture.completedFuture(kind.withoutTopic(request)
                        .orElseGet(() -> shards.localCoordinators().askEmpty(request)));
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return rejected(Fault.SHUTTING_DOWN, "The node is shutting down.");
        }
        return shards.topic().current().isPresent()
                ? attempt(request, pacing)
                : rejected(Fault.COORDINATOR_NOT_AVAILABLE, "The coordinator is not known yet.");
    }

    private static CompletableFuture<Outcome<?>> rejected(Fault fault, String detail) {
        return CompletableFuture.completedFuture(Outcome.rejected(fault, detail));
    }

    private CompletableFuture<Outcome<?>> trackCall(
            TopicPartition shard, int leader, CompletableFuture<Outcome<?>> response) {
        long call = lastCall.incrementAndGet();
        Map<Long, CompletableFuture<Outcome<?>>> calls =
                outstanding.computeIfAbsent(shard, _ -> new ConcurrentHashMap<>());
        calls.put(call, response);
        if (leader(images.current(), shard) != leader) {
            giveUpSoon(response, leader);
        }
        return response.whenComplete((_, _) -> calls.remove(call));
    }

    private static void giveUpSoon(CompletableFuture<Outcome<?>> response, int replaced) {
        var _ = response.completeOnTimeout(
                Outcome.rejected(
                        Fault.OUTCOME_UNKNOWN,
                        "The coordinator, node " + replaced + ", was replaced and did not respond."),
                LeaderCall.OLD_LEADER_WAIT_MS,
                TimeUnit.MILLISECONDS);
    }

    private static int leader(ClusterImage image, TopicPartition shard) {
        return image.partition(shard).map(PartitionImage::leader).orElse(-1);
    }

    /** Limits the wait for coordinators that have been replaced. */
    void changed(ClusterImage before, ClusterImage after) {
        outstanding.forEach((shard, calls) -> {
            int replaced = leader(before, shard);
            // without a leader before, the calls already go to the new one
            if (!calls.isEmpty() && replaced >= 0 && replaced != leader(after, shard)) {
                calls.values().forEach(response -> giveUpSoon(response, replaced));
            }
        });
    }
}
