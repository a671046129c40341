package io.jofka.node.coordinator;

import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.ShardMachine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The shards that this node coordinates: those that it leads according to the latest image. {@link #changed} is called
 * by one thread in the order of the images; everything else is thread-safe.
 */
public final class ShardCoordinators<Q, R> implements MetadataImages.Listener, AutoCloseable {
    /** Provides the logs of the shards. */
    @FunctionalInterface
    public interface LogSources<R> {
        /** Returns the shard's log once it is open; empty if this node does not lead it. */
        Optional<ShardLog<R>> open(TopicPartition shard) throws InterruptedException;
    }

    private final int self;
    private final LogSources<R> logs;
    private final MetadataImages images;
    private final Clock clock;
    private final CoordinatorMetrics metrics;
    private final ShardKind<Q, R> kind;
    private final EffectiveConfigs configs;
    private final Map<TopicPartition, ShardCoordinator<Q, R>> coordinators = new ConcurrentHashMap<>();
    private volatile ClusterTopics topics;
    private boolean closed;

    ShardCoordinators(
            int self,
            LogSources<R> logs,
            MetadataImages images,
            Clock clock,
            CoordinatorMetrics metrics,
            ShardKind<Q, R> kind,
            EffectiveConfigs configs) {
        this.self = self;
        this.logs = logs;
        this.images = images;
        this.clock = clock;
        this.kind = kind;
        this.configs = configs;
        this.topics = kind.topics(images.current(), configs);
        this.metrics = metrics;
    }

    public int count() {
        return coordinators.size();
    }

    public Stream<ShardMachine.ShardStats> stats() {
        return coordinators.values().stream().map(ShardCoordinator::stats);
    }

    public int sum(ToIntFunction<ShardMachine.ShardStats> part) {
        return stats().mapToInt(part).sum();
    }

    /** The shard that a group or transactional id belongs to. */
    public static int of(String id, int shards) {
        return (Murmur2.hash(id.getBytes(StandardCharsets.UTF_8)) & 0x7fff_ffff) % shards;
    }

    /** Sends the request to the coordinator of the shard, if it is on this node. */
    public CompletableFuture<Outcome<?>> ask(TopicPartition shard, Q request, int timeoutMs) {
        ShardCoordinator<Q, R> coordinator = coordinators.get(shard);
        if (coordinator == null) {
            return rejected(Fault.NOT_COORDINATOR, "This node does not coordinate the " + kind.subject() + ".");
        }
        return kind.mustBeCurrent(request) && images.contact() != MetadataImages.ControllerContact.CURRENT
                ? rejected(
                        Fault.COORDINATOR_NOT_AVAILABLE, "Another node may coordinate the " + kind.subject() + " now.")
                : ask(coordinator, request, timeoutMs);
    }

    private static CompletableFuture<Outcome<?>> rejected(Fault fault, String detail) {
        return CompletableFuture.completedFuture(new Outcome.Rejected<>(fault, detail));
    }

    /** Sends the request to all coordinators on this node. */
    public List<CompletableFuture<Outcome<?>>> askAll(Q request, int timeoutMs) {
        return coordinators.values().stream()
                .map(coordinator -> ask(coordinator, request, timeoutMs))
                .toList();
    }

    /** The answer of a coordinator without entries, to a request that does not wait. */
    Outcome<?> askEmpty(Q request) {
        PendingRequest<Q> pending = new PendingRequest<>(request, new CompletableFuture<>());
        return kind.machine()
                .decide(pending, request, ClockReading.of(clock.wallMs()), topics)
                .replies()
                .getFirst()
                .outcome();
    }

    private CompletableFuture<Outcome<?>> ask(ShardCoordinator<Q, R> coordinator, Q request, int timeoutMs) {
        PendingRequest<Q> pending = new PendingRequest<>(request, new CompletableFuture<>());
        coordinator.submit(pending);
        CompletableFuture<Outcome<?>> response = pending.response();
        if (!response.isDone()) {
            Outcome<?> late = new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, "The coordinator did not respond in time.");
            Future<?> timeout = Timeouts.after(
                    TimeUnit.MILLISECONDS.toNanos(timeoutMs),
                    () -> Thread.startVirtualThread(() -> response.complete(late)));
            var _ = response.whenComplete((_, _) -> timeout.cancel(false));
        }
        return response;
    }

    @Override
    public synchronized void changed(ClusterImage before, ClusterImage after) {
        if (closed) {
            return;
        }
        Optional<TopicImage> shards = after.topic(kind.topic());
        boolean moved = !shards.equals(before.topic(kind.topic()));
        // first, so that no coordinator acts on metadata that its successor may lack
        if (moved) {
            closeLost(after);
        }
        if (!topics.isValidFor(before, after)) {
            topics = kind.topics(after, configs);
            coordinators.values().forEach(ShardCoordinator::wake);
        }
        if (moved) {
            shards.ifPresent(this::startLed);
        }
    }

    private void closeLost(ClusterImage image) {
        Map.copyOf(coordinators).forEach((shard, coordinator) -> {
            if (image.partition(shard)
                    .filter(partition -> partition.leader() == self)
                    .isEmpty()) {
                coordinators.remove(shard);
                coordinator.close();
            }
        });
    }

    private void startLed(TopicImage shards) {
        for (PartitionImage partition : shards.partitions()) {
            if (partition.leader() == self) {
                coordinators.computeIfAbsent(new TopicPartition(shards.id(), partition.partition()), this::coordinator);
            }
        }
    }

    private ShardCoordinator<Q, R> coordinator(TopicPartition shard) {
        return new ShardCoordinator<>(shard.partition(), kind, () -> logs.open(shard), () -> topics, clock, metrics)
                .start();
    }

    @Override
    public synchronized void close() {
        closed = true;
        coordinators.values().forEach(ShardCoordinator::close);
        coordinators.clear();
    }
}
