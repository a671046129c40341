package io.jofka.sdk.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** Records metrics in a Micrometer registry, which your application must provide. Thread-safe. */
public final class MicrometerMetrics implements ClientMetrics {
    private final MeterRegistry registry;
    private final Map<Meter, Counter> counters = new EnumMap<>(Meter.class);
    private final AtomicInteger clients = new AtomicInteger();
    private final Map<Meter, Timer> timers = new EnumMap<>(Meter.class);

    public MicrometerMetrics(MeterRegistry registry) {
        this.registry = registry;
        for (Meter meter : Meter.values()) {
            switch (meter) {
                case PRODUCE_TIME -> timers.put(meter, registry.timer(meter.meterName()));
                case BUFFER_USED -> {
                    // each producer registers its own
                }
                case STREAMS_COMMIT, STREAMS_RESTORE, STREAMS_MOVES -> {
                    // only applications with stream processing have them
                }
                case RECORDS_SENT, RECORDS_FAILED, BYTES_SENT, RECORDS_READ, BYTES_READ, REBALANCES ->
                    counters.put(meter, registry.counter(meter.meterName()));
            }
        }
    }

    @Override
    public void count(Meter counter, long amount) {
        Counter known = counters.get(counter);
        (known == null ? registry.counter(counter.meterName()) : known).increment((double) amount);
    }

    @Override
    public void time(Meter timer, long nanos) {
        Timer known = timers.get(timer);
        (known == null ? registry.timer(timer.meterName()) : known).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void gauge(Meter gauge, LongSupplier value) {
        Gauge.builder(gauge.meterName(), value, LongSupplier::getAsLong)
                .tag("client", Integer.toString(clients.incrementAndGet()))
                .strongReference(true)
                .register(registry);
    }

    @Override
    public void count(TaggedMeter counter, Map<String, String> tags, long amount) {
        registry.counter(counter.meterName(), tags(tags)).increment((double) amount);
    }

    /** A later gauge with the same tags replaces the earlier one, as when a partition moves between two consumers of a process. */
    @Override
    public synchronized Runnable gauge(TaggedMeter gauge, Map<String, String> tags, DoubleSupplier value) {
        registry.find(gauge.meterName()).tags(tags(tags)).gauges().forEach(registry::remove);
        Gauge registered = Gauge.builder(gauge.meterName(), value, DoubleSupplier::getAsDouble)
                .tags(tags(tags))
                .strongReference(true)
                .register(registry);
        return () -> remove(registered);
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void remove(Gauge gauge) {
        if (registry.find(gauge.getId().getName()).tags(gauge.getId().getTags()).gauge() == gauge) {
            registry.remove(gauge);
        }
    }

    private static List<Tag> tags(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag -> Tag.of(tag.getKey(), tag.getValue()))
                .toList();
    }
}
