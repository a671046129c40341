package io.jofka.streams.run;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Partition;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import io.jofka.streams.watch.TaskWatch;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives a {@link Task} records and time, and carries out what it decides. For one thread. */
final class TaskLoop implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    private static final int MAX_AT_ONCE = 2000;

    private static final long MAX_BUFFER_BYTES = 32L << 20;
    private static final long MIN_BUFFER_BYTES = 1L << 20;
    /** More than a task handles while a fetch is on its way. */
    private static final long MAX_AHEAD_BYTES = 2L << 20;

    private static final long MIN_AHEAD_BYTES = 256L << 10;

    private static final long MAX_COMMIT_BYTES = 8L << 20;
    private static final Duration IDLE = Duration.ofMillis(100);
    /** An idle partition is known to be empty only as of the start of its last fetch. */
    private static final Duration FETCH_WAIT = Duration.ofMillis(500);

    private static final long PURGE_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

    private final MemberContext context;
    private final int number;
    private final RowStore store;
    private final Outbox outbox;
    private final InputOffsetResolver missing;
    private final VirtualWorkers workers = new VirtualWorkers();
    private final Task task;
    private final Consumer<byte[], byte[]> reader;
    private final long bufferBytes;
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final Set<TopicPartition> paused = new HashSet<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private long committedNanos;
    private long purgedNanos = System.nanoTime();
    /** Whether there may be more to do at once, as in the beginning. */
    private boolean isBusy = true;

    private final StepSize stepSize = new StepSize();

    /** Continues from rows that are complete. */
    TaskLoop(MemberContext context, int number, RowStore rows, Outbox outbox) {
        this.context = context;
        this.number = number;
        this.store = rows;
        this.outbox = outbox;
        // the first turn commits the positions at which a new task starts
        this.committedNanos =
                System.nanoTime() - context.settings().commitEvery().toNanos();
        this.missing = new InputOffsetResolver(context.client(), context.plan());
        this.task = new Task(
                context.plan(),
                number,
                context.layout().tasks(),
                context.layout().partitions(),
                rows,
                context.settings().time(),
                new TaskEnvironment(workers, context.globals()));
        // in all tasks together, an eighth of the heap may wait for records of other topics
        long share = Runtime.getRuntime().maxMemory() / 8 / context.layout().tasks();
        this.bufferBytes = Math.clamp(share, MIN_BUFFER_BYTES, MAX_BUFFER_BYTES);
        long aheadBytes = Math.clamp(share / 8, MIN_AHEAD_BYTES, MAX_AHEAD_BYTES);
        ConsumerConfig config = new ConsumerConfig()
                .maxRecords(MAX_AT_ONCE)
                .bufferBytes(aheadBytes)
                .fetchBytes((int) aheadBytes / 2)
                .from(ConsumerConfig.From.NONE)
                .failOnMissingTopic(true);
        if (context.plan().hasTimers()) {
            config.fetchWait(FETCH_WAIT);
        }
        this.reader = context.client().consumer(config, Serde.bytes(), Serde.bytes());
        task.positions().keySet().forEach(topic -> partitions.add(new TopicPartition(topic, number)));
        try {
            begin();
        } catch (RuntimeException e) {
            reader.close();
            throw e instanceof ProblemException problem ? retriableIfMissing(problem) : e;
        }
    }

    /** The task restarts until a deleted input is back, and then finds out whether it is restored or new. */
    private static JofkaException retriableIfMissing(ProblemException why) {
        return why.is(Fault.UNKNOWN_TOPIC_OR_PARTITION)
                ? new UnreachableException(why.problem().detail(), why)
                : why;
    }

    private void begin() {
        reader.assign(partitions);
        task.positions().forEach((topic, offset) -> {
            TopicPartition partition = new TopicPartition(topic, number);
            Partition log = context.client().admin().topics().partition(topic, number);
            Long start = log.logStartOffset();
            Long end = log.lastStableOffset();
            if (start == null || end == null) {
                throw new UnreachableException("Partition " + partition + " cannot be read now.", null);
            }
            ends.put(partition, end);
            reader.seek(partition, missing.start(partition, offset, start, end, task));
            task.received(topic, System.currentTimeMillis());
        });
    }

    /** Handles some records, and commits when it is time. */
    void runOnce() throws InterruptedException {
        if (!isBusy) {
            read();
        }
        long nowMs = System.currentTimeMillis();
        for (TopicPartition partition : partitions) {
            task.atEnd(
                    partition.topic(),
                    isAtEnd(partition),
                    reader.caughtUpAt(partition).map(Instant::toEpochMilli).orElse(Task.NOT_CAUGHT_UP));
            applyBackpressure(partition);
        }
        int handled = 0;
        do {
            long began = System.nanoTime();
            int step = stepSize.records();
            isBusy = task.run(nowMs, step) == step;
            outbox.send(task.takeOutputs());
            handled += step;
            stepSize.adjust(isBusy, System.nanoTime() - began);
        } while (isBusy && handled < MAX_AT_ONCE && !isCommitDue());
        if (isCommitDue()) {
            commit();
        } else if (!isBusy && task.hasPendingCalls()) {
            workers.await();
        }
    }

    /** What is read ahead stays in its batches, which take a fraction of the memory of the records. */
    private void read() {
        try {
            List<ConsumerRecord<byte[], byte[]>> records = reader.poll(task.hasPendingCalls() ? Duration.ZERO : IDLE);
            long nowMs = System.currentTimeMillis();
            for (ConsumerRecord<byte[], byte[]> record : records) {
                task.add(record);
                task.received(record.topic(), nowMs);
            }
        } catch (ProblemException e) {
            if (!e.is(Fault.OFFSET_OUT_OF_RANGE)) {
                throw retriableIfMissing(e);
            }

            partitions.forEach(
                    partition -> reader.seek(partition, missing.resolve(partition, reader.position(partition), task)));
        }
    }

    private boolean isCommitDue() {
        return System.nanoTime() - committedNanos
                        >= context.settings().commitEvery().toNanos()
                || task.pendingBytes() >= MAX_COMMIT_BYTES;
    }

    private boolean isAtEnd(TopicPartition partition) {
        long lag = reader.lag(partition);
        // until the first fetch returns, use the end offset that was looked up at the start
        return lag == 0 || (lag < 0 && reader.position(partition) >= ends.getOrDefault(partition, Long.MAX_VALUE));
    }

    /** Pauses a partition while too many of its records are buffered, waiting for other inputs. */
    private void applyBackpressure(TopicPartition partition) {
        long waiting = task.waitingBytes(partition.topic());
        if (waiting > bufferBytes && paused.add(partition)) {
            reader.pause(List.of(partition));
        } else if (waiting < bufferBytes / 2 && paused.remove(partition)) {
            reader.resume(List.of(partition));
        }
    }

    /** Ends a wait for records. May be called from any thread. */
    void wakeUp() {
        reader.wakeUp();
    }

    /** Publishes the statistics of the task and serves pending queries. */
    void updateWatch(TaskWatch watch) {
        watch.update(task, store, this::lags);
    }

    /** How many records of each topic the task has yet to handle. */
    private Map<String, Long> lags() {
        Map<String, Long> positions = task.positions();
        Map<String, Long> lags = new HashMap<>();
        for (TopicPartition partition : partitions) {
            long next = reader.position(partition);
            long handled = positions.getOrDefault(partition.topic(), -1L);
            long unread = Math.max(reader.lag(partition), ends.getOrDefault(partition, next) - next);
            // what lies between is only the end of a transaction if no record waits
            boolean isWaiting = handled >= 0 && task.waitingBytes(partition.topic()) > 0;
            lags.put(partition.topic(), Math.max(0, unread) + (isWaiting ? Math.max(0, next - handled) : 0));
        }
        return lags;
    }

    /** Whether the rows and tables are there. */
    boolean isReady() {
        return task.isLoaded();
    }

    /** Stores what was sent, then the rows with the positions that they belong to. */
    void commit() throws InterruptedException {
        while (!task.drainCalls()) {
            workers.await();
        }
        long began = System.nanoTime();
        List<Row> rows = task.prepare();
        outbox.send(task.takeOutputs());
        long applied = outbox.commit(rows);
        if (!rows.isEmpty()) {
            task.committed(rows, Math.max(applied, store.nextOffset()));
            context.client().metrics().time(Meter.STREAMS_COMMIT, System.nanoTime() - began);
            context.reports().committed(number, task.positions());
            purgeRepartitionTopics();
        }
        committedNanos = System.nanoTime();
    }

    /** Deletes the records of the repartition topics that were read. */
    private void purgeRepartitionTopics() {
        if (System.nanoTime() - purgedNanos < PURGE_INTERVAL_NANOS) {
            return;
        }
        purgedNanos = System.nanoTime();
        try {
            task.positions().forEach((topic, offset) -> {
                if (offset > 0 && context.plan().internalTopics().containsKey(topic)) {
                    context.client().admin().topics().truncate(topic, number, offset);
                }
            });
        } catch (JofkaException e) {
            LOG.log(Level.INFO, "Records that were read stay for now: {0}", e.getMessage());
        }
    }

    @Override
    public void close() {
        workers.close();
        reader.close();
    }
}
