package io.jofka.sdk;

import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;

/** The settings of a {@link Worker}. Not thread-safe. */
public final class WorkerBuilder<K, V> {
    private static final int MAX_CONCURRENCY = 10_000;

    private final ClientContext context;
    private final String queue;
    private final RecordReader<K, V> reader;
    private int concurrency = 1;
    private Duration lockTime = Duration.ofSeconds(30);
    private Duration maxJobTime = Duration.ofHours(1);

    WorkerBuilder(ClientContext context, String queue, RecordReader<K, V> reader) {
        this.context = context;
        this.queue = queue;
        this.reader = reader;
    }

    /** How many jobs run at the same time: up to 256 on platform threads, more on virtual ones. Default: 1. */
    public WorkerBuilder<K, V> concurrency(int jobs) {
        require(jobs >= 1 && jobs <= MAX_CONCURRENCY, "the concurrency must be from 1 to " + MAX_CONCURRENCY);
        concurrency = jobs;
        return this;
    }

    /** After this time, the jobs of a worker that has died go to others. Locks are extended while jobs run. Default: 30 seconds. */
    public WorkerBuilder<K, V> lockTime(Duration time) {
        require(
                time.toSeconds() >= 1 && time.compareTo(Duration.ofHours(12)) <= 0,
                "the lock time must be from 1 second to 12 hours");
        lockTime = time;
        return this;
    }

    /** After this time, a job is interrupted and its record is released. Default: 1 hour. */
    public WorkerBuilder<K, V> maxJobTime(Duration time) {
        require(time.compareTo(Duration.ZERO) > 0, "the maximum time of a job must be positive");
        maxJobTime = Timeouts.bounded(time);
        return this;
    }

    private static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Starts to receive records. */
    public Worker start(Job.Handler<K, V> handler) {
        QueueCalls calls = new QueueCalls(context.nodes(), queue, lockTime);
        return new Worker(
                calls, concurrency, maxJobTime, new JobRunner<>(context, calls, reader, handler, new RateLimitedLog()));
    }
}
