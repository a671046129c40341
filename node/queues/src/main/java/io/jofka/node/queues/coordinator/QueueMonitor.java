package io.jofka.node.queues.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.NodeContext;
import io.jofka.node.queues.proto.Description;
import io.micrometer.core.instrument.Gauge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Publishes what the queues on this node report: as metrics, and as events if something needs attention. Thread-safe. */
final class QueueMonitor {
    private static final Map<String, ToDoubleFunction<Description>> STATES = Map.of(
            "ready", Description::getReady,
            "locked", Description::getLocked,
            "delayed", Description::getDelayed,
            "dying", Description::getDying,
            "dead", Description::getDead);

    private static final List<Metric> METRICS = List.of(
            new Metric(
                    "expired", "Records of a queue that were deleted before they were done", Description::getExpired),
            new Metric(
                    "oldest.seconds",
                    "How long the next record of a queue has been ready",
                    now -> now.getOldestMs() / 1e3),
            new Metric(
                    "blocked",
                    "1 if a queue cannot go on",
                    now -> now.getBlocked().isEmpty() ? 0 : 1),
            new Metric(
                    "unscanned",
                    "Offsets that count as ready records, although the queue has not read them",
                    Description::getUnscanned),
            new Metric(
                    "push.failing",
                    "1 if the endpoint of a queue keeps failing",
                    now -> now.getPush().getFailing() ? 1 : 0));

    private record Metric(String name, String description, ToDoubleFunction<Description> value) {
        Gauge.Builder<?> gauge(AtomicReference<Description> last) {
            return Gauge.builder("jofka.queue." + name, () -> value.applyAsDouble(Objects.requireNonNull(last.get())))
                    .description(description);
        }
    }

    private record Reported(AtomicReference<Description> last, List<Gauge> meters) {}

    private final NodeContext node;

    @GuardedBy("this")
    private final Map<String, Reported> queues = new HashMap<>();

    QueueMonitor(NodeContext node) {
        this.node = node;
    }

    synchronized void report(String queue, Description now) {
        Description first = now.toBuilder().clearBlocked().clearPush().build();
        Description before = queues.computeIfAbsent(queue, _ -> register(queue, first))
                .last()
                .getAndSet(now);
        Map<String, Object> about = Map.of("queue", queue);
        if (before.getBlocked().isEmpty() && !now.getBlocked().isEmpty()) {
            node.events().publish("queue.blocked", "Queue " + queue + " is blocked. " + now.getBlocked(), about);
        }
        if (now.getPush().getFailing() && !before.getPush().getFailing()) {
            String text = "The endpoint of queue " + queue + " keeps failing. "
                    + now.getPush().getLastError();
            node.events().publish("queue.push-failing", text, about);
        }
        long expired = now.getExpired() - before.getExpired();
        if (expired > 0) {
            String text = expired + " records of queue " + queue + " were deleted before they were done";
            node.events().publish("queue.records-expired", text, Map.of("queue", queue, "records", expired));
        }
    }

    void reportMovedKeys(String queue) {
        String text =
                "Queue " + queue + " has new partitions, so later records of a key can run beside its earlier ones";
        node.events().publish("queue.keys-moved", text, Map.of("queue", queue));
    }

    private Reported register(String queue, Description first) {
        AtomicReference<Description> last = new AtomicReference<>(first);
        Stream<Gauge.Builder<?>> counts = STATES.entrySet().stream()
                .map(state -> new Metric("records", "Records of a queue in each state", state.getValue())
                        .gauge(last)
                        .tag("state", state.getKey()));
        List<Gauge> meters = Stream.concat(counts, METRICS.stream().map(metric -> metric.gauge(last)))
                .map(gauge -> gauge.tag("queue", queue).register(node.metrics()))
                .toList();
        return new Reported(last, meters);
    }

    /** Removes the metrics of the queues that this node no longer coordinates. */
    synchronized void retain(Predicate<String> isHere) {
        for (String queue : List.copyOf(queues.keySet())) {
            if (!isHere.test(queue)) {
                Objects.requireNonNull(queues.remove(queue)).meters().forEach(node.metrics()::remove);
            }
        }
    }
}
