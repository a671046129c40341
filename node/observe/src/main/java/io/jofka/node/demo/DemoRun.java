package io.jofka.node.demo;

import io.jofka.api.model.DemoLoad;
import io.jofka.node.common.Clock;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** One demo load: its threads, their shared state, and its counters. Thread-safe. */
final class DemoRun {
    /** Pause after an error. */
    private static final int PAUSE_MS = 200;

    final String id;
    final DemoPlan plan;
    final DemoClient client;
    final DemoCheck check = new DemoCheck();
    /** The number of the next record, by which records are identified. */
    final AtomicLong numbers = new AtomicLong();

    final LongAdder failed = new LongAdder();
    final LongAdder consumed = new LongAdder();
    private final LongAdder acknowledged = new LongAdder();
    private final int node;
    private final Clock clock;
    private final long startedMs;
    private final long endNanos;
    private final CountDownLatch over = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong acknowledgedNanos;
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile @Nullable String problem;

    /** A part of the work, repeated until the load ends. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    DemoRun(String id, int node, DemoPlan plan, DemoClient client, Clock clock) {
        this.id = id;
        this.node = node;
        this.plan = plan;
        this.client = client;
        this.clock = clock;
        this.startedMs = clock.wallMs();
        this.endNanos = clock.nanos() + TimeUnit.SECONDS.toNanos(plan.ttlSeconds());
        this.acknowledgedNanos = new AtomicLong(clock.nanos());
    }

    /**
     * @param fresh whether the topic was created for this load
     * @param isQueue whether its group is a queue
     */
    void start(boolean fresh, boolean isQueue) {
        for (int i = 0; i < plan.producers(); i++) {
            DemoProducer producer = new DemoProducer(this, clock);
            threads.add(Thread.ofVirtual().name("demo-producer-" + i).unstarted(() -> repeat(producer::produce)));
        }
        for (int i = 0; i < plan.consumers(); i++) {
            if (isQueue) {
                threads.add(Thread.ofVirtual()
                        .name("demo-worker-" + i)
                        .unstarted(() -> repeat(new DemoWorker(this)::work)));
                continue;
            }
            DemoConsumer consumer = new DemoConsumer(this, id + "-" + i, fresh);
            threads.add(Thread.ofVirtual().name("demo-consumer-" + i).unstarted(() -> {
                repeat(consumer::poll);
                consumer.leave();
            }));
        }
        threads.forEach(Thread::start);
    }

    private void repeat(Work work) {
        try {
            while (isRunning()) {
                try {
                    work.run();
                } catch (IOException e) {
                    recordFailure(String.valueOf(e.getMessage()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isRunning() {
        return over.getCount() > 0 && clock.nanos() - endNanos < 0;
    }

    /** Waits, but not beyond the end of the load. */
    void pause(long ms) throws InterruptedException {
        var _ = over.await(ms, TimeUnit.MILLISECONDS);
    }

    /** Stores the problem and pauses before the next attempt. */
    void recordFailure(String what) throws InterruptedException {
        problem = what;
        pause(PAUSE_MS);
    }

    void acknowledged(long records) {
        long now = clock.nanos();
        long since = now - acknowledgedNanos.getAndSet(now);
        longestNanos.accumulateAndGet(since, Math::max);
        acknowledged.add(records);
    }

    /** Counts and checks a record that a consumer has got. */
    void read(JsonObject logRecord) {
        if (!logRecord.containsKey("value")) {
            return;
        }
        consumed.increment();
        long number = -1;
        JsonValue value = logRecord.getOrDefault("value", JsonValue.NULL);
        if (value.getValueType() == JsonValue.ValueType.OBJECT
                && id.equals(value.asJsonObject().getString("load", ""))) {
            number = value.asJsonObject().getJsonNumber("n").longValue();
        }
        check.read(
                logRecord.getInt("partition"), logRecord.getJsonNumber("offset").longValue(), number);
    }

    /** Ends the load; its members leave their group themselves. */
    void stop() {
        over.countDown();
    }

    DemoLoad view() {
        boolean running = isRunning();
        long left = running ? TimeUnit.NANOSECONDS.toSeconds(endNanos - clock.nanos()) + 1 : 0;
        long pause =
                running ? Math.max(longestNanos.get(), clock.nanos() - acknowledgedNanos.get()) : longestNanos.get();
        boolean checks = plan.consumers() > 0;
        return new DemoLoad(
                id,
                node,
                running,
                plan.spec(),
                Instant.ofEpochMilli(startedMs),
                (int) left,
                acknowledged.sum(),
                failed.sum(),
                consumed.sum(),
                TimeUnit.NANOSECONDS.toMillis(pause),
                checks ? check.checked() : null,
                checks ? check.lost() : null,
                problem);
    }
}
