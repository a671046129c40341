package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.InternalTopic;
import io.jofka.node.common.Clock;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** An internal topic whose partitions are shards, with the coordinators of those that this node leads. Thread-safe. */
public final class ShardedTopic<Q, R> implements AutoCloseable {
    private final NodeContext node;
    private final MetadataServices metadata;
    private final ShardKind<Q, R> kind;
    private final InternalTopic topic;
    private final CoordinatorMetrics metrics;
    private final ShardCoordinators<Q, R> here;
    private final Executor threads;
    private volatile boolean closed;

    /**
     * @param shards number of partitions, if the topic does not exist yet
     * @param expectedBrokers see {@link InternalTopic}
     */
    public ShardedTopic(
            NodeContext node,
            MetadataServices metadata,
            ShardKind<Q, R> kind,
            ShardCoordinators.LogSources<R> logs,
            int shards,
            int expectedBrokers) {
        this.node = node;
        this.metadata = metadata;
        this.kind = kind;
        // small segments: compaction skips the newest one, and a new coordinator loads everything that is left
        Map<String, String> configs = Map.of(
                "durability",
                "forced",
                "cleanup.policy",
                "compact",
                "segment.bytes",
                Integer.toString(8 << 20),
                "max.message.bytes",
                Integer.toString(DecisionBatches.MAX_BYTES),
                "min.cleanable.dirty.ratio",
                "0.2",
                "compression.type",
                "producer");
        this.topic = new InternalTopic(
                kind.topic(), shards, configs, metadata.images(), metadata.topics(), node.clock(), expectedBrokers);
        this.metrics = new CoordinatorMetrics(node.metrics(), kind.metrics(), kind.topic());
        this.here = new ShardCoordinators<>(
                node.nodeId(), logs, metadata.images(), node.clock(), metrics, kind, metadata.configs());
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("jofka-" + kind.subject() + "s-", 0).factory());
    }

    /** Starts to coordinate the shards that this node leads. */
    public void start() {
        metadata.images().onChange(here);
    }

    /** Lets requests reach the shards on all nodes. */
    public ShardRouter<Q> router(ShardRouter.Delivery<Q> delivery) {
        return new ShardRouter<>(node.nodeId(), this, kind, metadata.images(), delivery);
    }

    public InternalTopic topic() {
        return topic;
    }

    public ShardCoordinators<Q, R> localCoordinators() {
        return here;
    }

    public CoordinatorMetrics metrics() {
        return metrics;
    }

    /** The shard of a key; empty if there is no topic yet. */
    public Optional<Shard> shard(String key) {
        return topic.current().map(found -> {
            int number = ShardCoordinators.of(key, found.partitions().size());
            return new Shard(
                    new TopicPartition(found.id(), number), found.partitions().get(number));
        });
    }

    /** A partition of the topic. Its leader is its coordinator. */
    public record Shard(TopicPartition id, PartitionImage state) {}

    /** The node that coordinates a key, as far as this node knows; -1 if there is none. */
    public int coordinator(String key) {
        return shard(key).map(shard -> shard.state().leader()).orElse(-1);
    }

    /** Finds the coordinator of a key. Creates the topic on first use. */
    public CompletableFuture<ShardLocation> locate(String key, int timeoutMs) {
        return CompletableFuture.supplyAsync(() -> find(key, timeoutMs), threads);
    }

    /** Like {@link #locate}, but blocks. */
    ShardLocation find(String key, int timeoutMs) {
        try {
            int leader = topic.getOrCreate(timeoutMs).isPresent() ? coordinator(key) : -1;
            return leader >= 0
                    ? new ShardLocation.At(leader)
                    : new ShardLocation.Nowhere(Fault.COORDINATOR_NOT_AVAILABLE, noCoordinator());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new ShardLocation.Nowhere(Fault.SHUTTING_DOWN, "The node is shutting down.");
        }
    }

    /** Asks each node that coordinates shards once. A shard without a coordinator gives a refusal. */
    public List<CompletableFuture<Outcome<?>>> askCoordinators(
            BiFunction<Integer, TopicPartition, CompletableFuture<Outcome<?>>> question) {
        Outcome<?> none = Outcome.rejected(
                Fault.COORDINATOR_NOT_AVAILABLE, "Some " + kind.subject() + "s have no coordinator at the moment.");
        return topic.current().stream()
                .flatMap(found -> found.partitions().stream()
                        .map(PartitionImage::leader)
                        .distinct()
                        .map(leader -> leader < 0
                                ? CompletableFuture.<Outcome<?>>completedFuture(none)
                                : question.apply(leader, new TopicPartition(found.id(), 0))))
                .toList();
    }

    String noCoordinator() {
        return "The " + kind.subject() + " has no coordinator at the moment.";
    }

    /** Paces the attempts of one request. They end when this topic is closed. */
    CoordinatorPacing pacing(int timeoutMs) {
        Clock clock = node.clock();
        return new CoordinatorPacing(
                metadata.images(),
                clock,
                threads,
                () -> closed,
                clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    @Override
    public void close() {
        closed = true;
        here.close();
    }
}
