package io.jofka.node.transactions.coordinator;

import io.jofka.node.common.Clock;
import io.jofka.node.shard.ShardMachine.ShardStats;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Metrics of the transactions that this node coordinates. Thread-safe. */
final class TransactionMetrics {
    private static final String PREFIX = "jofka.transactions.";
    private static final double MS = 1_000;

    final Timer admission;
    final Timer decision;
    final LongAdder markers = new LongAdder();
    final LongAdder repeatedMarkers = new LongAdder();
    private final Timer completion;
    private final LongAdder committed = new LongAdder();
    private final LongAdder aborted = new LongAdder();
    private final LongAdder timedOut = new LongAdder();
    private final LongAdder fenced = new LongAdder();
    private final MeterRegistry registry;
    private final Clock clock;

    TransactionMetrics(MeterRegistry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
        this.admission = timer("admission", "Time that the first batch of a transaction waits for the coordinator");
        this.decision = timer("decision", "Time from a request to commit or abort until it is answered");
        this.completion = timer("completion", "Time from a decision until all partitions and groups know it");
        counter("committed", "Transactions committed", committed);
        counter("aborted", "Transactions aborted, for whatever reason", aborted);
        counter("timedout", "Transactions aborted because they were open for too long", timedOut);
        counter("fenced", "Transactions aborted for a new producer or by an operator", fenced);
        counter("markers", "Markers written to partitions", markers);
        counter("markers.repeated", "Markers that had to be sent again", repeatedMarkers);
    }

    private Timer timer(String name, String description) {
        return Timer.builder(PREFIX + name).description(description).register(registry);
    }

    private void counter(String name, String description, LongAdder adder) {
        FunctionCounter.builder(PREFIX + name, adder, LongAdder::doubleValue)
                .description(description)
                .register(registry);
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(PREFIX + name, value).description(description).register(registry);
    }

    /**
     * @param shards what the coordinators on this node hold
     * @param hanging number of open transactions that no coordinator knows
     */
    void registerGauges(Supplier<Stream<ShardStats>> shards, IntSupplier hanging) {
        gauge(
                "ids",
                "Transactional ids that this node coordinates",
                () -> shards.get().mapToInt(ShardStats::entries).sum());
        gauge(
                "ongoing",
                "Their open transactions",
                () -> shards.get().mapToInt(ShardStats::active).sum());
        gauge(
                "oldest",
                "Age of the oldest of them, in seconds",
                () -> shards.get().filter(stats -> stats.active() > 0).mapToLong(ShardStats::oldestMs).min().stream()
                        .mapToDouble(began -> Math.max(0, clock.wallMs() - began) / MS)
                        .findFirst()
                        .orElse(0));
        gauge(
                "hanging",
                "Transactions that are open in partitions of this node, but unknown to all coordinators",
                hanging::getAsInt);
    }

    <T> CompletableFuture<T> timed(Timer timer, CompletableFuture<T> response) {
        long since = clock.nanos();
        return response.whenComplete((_, _) -> timer.record(clock.nanos() - since, TimeUnit.NANOSECONDS));
    }

    /** Counts a transaction whose outcome was decided here; run the result when all know the outcome. */
    Runnable recordDecision(WriteMarkers decided) {
        switch (decided.cause()) {
            case EARLIER_DECISION -> {
                return () -> {};
            }
            case PRODUCER -> {}
            case TIMEOUT -> timedOut.increment();
            case FENCED -> fenced.increment();
        }
        (decided.commit() ? committed : aborted).increment();
        long since = clock.nanos();
        return () -> completion.record(clock.nanos() - since, TimeUnit.NANOSECONDS);
    }
}
