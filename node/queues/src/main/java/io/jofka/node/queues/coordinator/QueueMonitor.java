package io.jofka.node.queues.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.NodeContext;
import io.jofka.node.queues.proto.Description;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** Publishes what the queues on this node report: as metrics, and as events if something needs attention. Thread-safe. */
final class QueueMonitor {
    private static final Map<String, ToLongFunction<Description>> STATES = Map.of(
            "ready", Description::getReady,
            "locked", Description::getLocked,
            "delayed", Description::getDelayed,
            "dying", Description::getDying,
            "dead", Description::getDead);

    private record Reported(AtomicReference<Description> last, List<Meter> meters) {}

    private final NodeContext node;

    @GuardedBy("this")
    private final Map<String, Reported> queues = new HashMap<>();

    QueueMonitor(NodeContext node) {
        this.node = node;
    }

    synchronized void report(String queue, Description now) {
        Description before = queues.computeIfAbsent(
                        queue,
                        _ -> register(
                                queue,
                                now.toBuilder().clearBlocked().clearPush().build()))
                .last()
                .getAndSet(now);
        if (before.getBlocked().isEmpty() && !now.getBlocked().isEmpty()) {
            node.events()
                    .publish(
                            "queue.blocked",
                            "Queue " + queue + " is blocked. " + now.getBlocked(),
                            Map.of("queue", queue));
        }
        if (now.getPush().getFailing() && !before.getPush().getFailing()) {
            node.events()
                    .publish(
                            "queue.push-failing",
                            "The endpoint of queue " + queue + " keeps failing. "
                                    + now.getPush().getLastError(),
                            Map.of("queue", queue));
        }
        long expired = now.getExpired() - before.getExpired();
        if (expired > 0) {
            node.events()
                    .publish(
                            "queue.records-expired",
                            expired + " records of queue " + queue + " were deleted before they were done",
                            Map.of("queue", queue, "records", expired));
        }
    }

    void reportMovedKeys(String queue) {
        node.events()
                .publish(
                        "queue.keys-moved",
                        "Queue " + queue
                                + " has new partitions, so later records of a key can run beside its earlier ones",
                        Map.of("queue", queue));
    }

    private Reported register(String queue, Description first) {
        Reported reported = new Reported(new AtomicReference<>(first), new ArrayList<>());
        STATES.forEach((state, count) -> gauge(
                reported,
                "records",
                "Records of a queue in each state",
                count::applyAsLong,
                "queue",
                queue,
                "state",
                state));
        gauge(
                reported,
                "expired",
                "Records of a queue that were deleted before they were done",
                Description::getExpired,
                "queue",
                queue);
        gauge(
                reported,
                "oldest.seconds",
                "How long the next record of a queue has been ready",
                now -> now.getOldestMs() / 1e3,
                "queue",
                queue);
        gauge(
                reported,
                "blocked",
                "1 if a queue cannot go on",
                now -> now.getBlocked().isEmpty() ? 0 : 1,
                "queue",
                queue);
        gauge(
                reported,
                "unscanned",
                "Offsets that count as ready records, although the queue has not read them",
                Description::getUnscanned,
                "queue",
                queue);
        gauge(
                reported,
                "push.failing",
                "1 if the endpoint of a queue keeps failing",
                now -> now.getPush().getFailing() ? 1 : 0,
                "queue",
                queue);
        return reported;
    }

    private void gauge(
            Reported queue, String name, String description, ToDoubleFunction<Description> value, String... tags) {
        queue.meters()
                .add(Gauge.builder(
                                "jofka.queue." + name,
                                queue.last(),
                                last -> value.applyAsDouble(Objects.requireNonNull(last.get())))
                        .description(description)
                        .tags(tags)
                        .register(node.metrics()));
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
