package io.jofka.node.queues.push;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Meters;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.server.Platform;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/** Runs a worker for each queue with a webhook that this node coordinates. Thread-safe. */
public final class PushWorkers implements AutoCloseable {
    /** Slots for the requests in progress on a node. */
    private static final int SLOTS = 2_000;

    /** Maximum slots for endpoints without a recent response, so that they cannot block the others. */
    static final int UNRESPONSIVE_SLOTS = SLOTS / 2;

    /** Recent attempts that one push keeps, and all of a node. */
    private static final int ATTEMPTS = 100;

    private static final int ALL_ATTEMPTS = 20_000;

    /** Longer than the default timeout of a request. */
    private static final int CLOSE_SECONDS = 20;

    /** A large record takes several slots, which limits the memory of all requests. */
    private static final int SLOT_BYTES = 16 << 10;

    /** What all workers of a node share. {@code requests} is fair, so that no queue starves another. */
    record Shared(
            Platform platform,
            QueueAdmin admin,
            Destinations destinations,
            Semaphore requests,
            Semaphore unresponsive,
            IntSupplier maxAttempts,
            LongAdder succeeded,
            LongAdder failed) {}

    private final Shared shared;
    private final QueueCoordination queues;
    private final Map<String, PushWorker> workers = new ConcurrentHashMap<>();

    /** The last stopped worker of each queue. */
    private final Map<String, CompletableFuture<Boolean>> ending = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private boolean closed;

    public PushWorkers(Platform platform, QueueAdmin admin, Destinations destinations) {
        MeterRegistry metrics = platform.node().metrics();
        this.shared = new Shared(
                platform,
                admin,
                destinations,
                new Semaphore(SLOTS, true),
                new Semaphore(UNRESPONSIVE_SLOTS),
                () -> Math.min(ATTEMPTS, ALL_ATTEMPTS / (1 + workers.size())),
                Meters.counter(metrics, "jofka.push.accepted", "Requests to webhooks that succeeded"),
                Meters.counter(metrics, "jofka.push.failed", "Requests to webhooks that failed"));
        this.queues = admin.queues();
        queues.describePushes(queue -> Optional.ofNullable(workers.get(queue)).map(PushWorker::status));
    }

    public void start() {
        shared.platform().images().onChange((_, _) -> reconcileWorkers());
    }

    static int slotsFor(int bytes) {
        return Math.min(SLOTS, 1 + bytes / SLOT_BYTES);
    }

    private synchronized void reconcileWorkers() {
        Map<String, QueueRef> wanted = new HashMap<>();
        List<QueueRef> all = closed ? List.of() : queues.catalog().all();
        all.stream()
                .filter(queue -> queue.definition().hasPush() && queues.isCoordinatedHere(queue.name()))
                .filter(queue -> !queues.catalog().isOnStandby(queue.name()))
                .forEach(queue -> wanted.put(queue.name(), queue));
        Map<Long, List<Attempt>> attempts = new HashMap<>();
        ending.values().removeIf(CompletableFuture::isDone);
        for (PushWorker worker : List.copyOf(workers.values())) {
            QueueRef next = wanted.get(worker.queue.name());
            if (next != null && worker.serves(next)) {
                wanted.remove(next.name());

            } else {
                attempts.put(worker.queue.definition().getId(), worker.recent.attempts());
                worker.stop();
                ending.put(worker.queue.name(), worker.ended);
                workers.remove(worker.queue.name());
            }
        }
        wanted.forEach((name, queue) -> {
            PushWorker worker = new PushWorker(
                    shared, queue, attempts.getOrDefault(queue.definition().getId(), List.of()));
            workers.put(name, worker);
            CompletableFuture<Boolean> previous = ending.get(name);
            Thread.ofVirtual().name("jofka-push-" + queue.definition().getId()).start(() -> worker.runAfter(previous));
        });
    }

    /** Gives running requests time to end, so that the next coordinator does not repeat them. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            reconcileWorkers();
        }
        CompletableFuture.allOf(ending.values().toArray(CompletableFuture[]::new))
                .thenApply(_ -> true)
                .completeOnTimeout(false, CLOSE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
