package io.jofka.node.coordinator;

import static io.jofka.node.common.Meters.counter;

import io.jofka.node.common.Meters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;

/** Metrics of the coordinators on this node. Thread-safe. */
public final class CoordinatorMetrics {
    /** From becoming the leader of a shard until its requests are served. */
    final Timer loads;

    final LongAdder requests;
    final LongAdder appends;
    final LongAdder records;
    final LongAdder resignations;
    private final MeterRegistry registry;

    /** @param prefix of the names of the metrics */
    CoordinatorMetrics(MeterRegistry registry, String prefix, String topic) {
        this.registry = registry;
        this.loads = Timer.builder(prefix + ".load")
                .description("Time from becoming leader of a shard until its requests are served")
                .register(registry);
        this.requests = counter(registry, prefix + ".requests", "Requests processed by the coordinators on this node");
        this.appends =
                counter(registry, prefix + ".appends", "Appends to " + topic + ", each with all waiting records");
        this.records = counter(registry, prefix + ".records", "Records in these appends");
        this.resignations = counter(
                registry,
                prefix + ".resignations",
                "Coordinators that stopped because of a new leader or a failed append");
    }

    public <T> void gauge(String name, String description, T of, ToDoubleFunction<T> value) {
        Meters.gauge(registry, name, description, of, value);
    }
}
