package io.jofka.node.coordinator;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;

/** Metrics of the coordinators on this node. Thread-safe. */
public final class CoordinatorMetrics {
    /** From becoming the leader of a shard until its requests are served. */
    final Timer loads;

    final LongAdder requests = new LongAdder();
    final LongAdder appends = new LongAdder();
    final LongAdder records = new LongAdder();
    final LongAdder resignations = new LongAdder();
    private final MeterRegistry registry;

    /** @param prefix of the names of the metrics */
    CoordinatorMetrics(MeterRegistry registry, String prefix, String topic) {
        this.registry = registry;
        this.loads = Timer.builder(prefix + ".load")
                .description("Time from becoming leader of a shard until its requests are served")
                .register(registry);
        counter(prefix + ".requests", "Requests processed by the coordinators on this node", requests);
        counter(prefix + ".appends", "Appends to " + topic + ", each with all waiting records", appends);
        counter(prefix + ".records", "Records in these appends", records);
        counter(
                prefix + ".resignations",
                "Coordinators that stopped because of a new leader or a failed append",
                resignations);
    }

    private void counter(String name, String description, LongAdder adder) {
        FunctionCounter.builder(name, adder, LongAdder::doubleValue)
                .description(description)
                .register(registry);
    }

    public <T> void gauge(String name, String description, T of, ToDoubleFunction<T> value) {
        Gauge.builder(name, of, value)
                .description(description)
                .strongReference(true)
                .register(registry);
    }
}
