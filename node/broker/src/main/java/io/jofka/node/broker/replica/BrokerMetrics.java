package io.jofka.node.broker.replica;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;

/** Counters of the broker layer. Thread-safe; the hot paths only add to a {@link LongAdder}. */
final class BrokerMetrics {
    final LongAdder producedBytes = new LongAdder();
    final LongAdder producedRecords = new LongAdder();
    final LongAdder producedBatches = new LongAdder();
    final LongAdder duplicateBatches = new LongAdder();
    final LongAdder refusedProduces = new LongAdder();
    final LongAdder unknownProduces = new LongAdder();
    final LongAdder fetchedBytes = new LongAdder();
    final LongAdder fetches = new LongAdder();
    final LongAdder fetchWaits = new LongAdder();
    final LongAdder expiredRecords = new LongAdder();

    BrokerMetrics(MeterRegistry registry) {
        counter(registry, "jofka.broker.produced.bytes", "Bytes of appended batches", producedBytes);
        counter(registry, "jofka.broker.produced.records", "Appended records", producedRecords);
        counter(registry, "jofka.broker.produced.batches", "Appended batches", producedBatches);
        counter(registry, "jofka.broker.produced.duplicates", "Duplicate batches that were skipped", duplicateBatches);
        counter(registry, "jofka.broker.produce.refused", "Rejected produce requests, per partition", refusedProduces);
        counter(
                registry,
                "jofka.broker.produce.unknown",
                "Produce requests with an unknown outcome, per partition",
                unknownProduces);
        counter(registry, "jofka.broker.fetched.bytes", "Bytes returned by fetches", fetchedBytes);
        counter(registry, "jofka.broker.fetches", "Fetches", fetches);
        counter(registry, "jofka.broker.fetch.waits", "Fetches that waited for data", fetchWaits);
        counter(
                registry,
                "jofka.broker.expired.records",
                "New records that retention deleted because of old timestamps",
                expiredRecords);
    }

    static <T> void gauge(MeterRegistry registry, String name, String description, T of, ToDoubleFunction<T> value) {
        Gauge.builder(name, of, value)
                .description(description)
                .strongReference(true)
                .register(registry);
    }

    private static void counter(MeterRegistry registry, String name, String description, LongAdder adder) {
        FunctionCounter.builder(name, adder, LongAdder::doubleValue)
                .description(description)
                .register(registry);
    }
}
