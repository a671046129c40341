package io.jofka.node.rest.data.exchange;

import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.rest.data.schema.TopicSchemas;
import io.jofka.node.rest.stream.StreamGuard;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * What all operations of the data path share: their limits, their clock, and how they respond and are measured.
 *
 * @param traces whether records get the trace of the request that produces them
 * @param registry set by the schema registry before the first request
 * @param heldTopics whether a queue keeps the unfinished records of a topic beyond its retention; set likewise
 */
public record DataContext(
        DataLimits limits,
        Admission admission,
        StreamGuard streams,
        Clock clock,
        ResponseSender responses,
        DataMetrics metrics,
        boolean traces,
        AtomicReference<TopicSchemas> registry,
        AtomicReference<Predicate<String>> heldTopics) {
    /** Call {@code streams().start()} before the first request. */
    public static DataContext of(
            DataLimits limits,
            Clock clock,
            ResponseSender responses,
            DataMetrics metrics,
            boolean traces,
            MemoryBudget memory) {
        Admission admission = Admission.of(limits, memory);
        metrics.watch(admission);
        return new DataContext(
                limits,
                admission,
                new StreamGuard(clock, limits.stalledReader()),
                clock,
                responses,
                metrics,
                traces,
                new AtomicReference<>(TopicSchemas.NONE),
                new AtomicReference<>(_ -> false));
    }

    public TopicSchemas schemas() {
        return Objects.requireNonNull(registry.get());
    }

    public boolean isHeld(String topic) {
        return Objects.requireNonNull(heldTopics.get()).test(topic);
    }
}
