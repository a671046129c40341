package io.jofka.streams.run;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.streams.engine.GlobalRows;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.state.Bytes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The global tables of a member: a thread reads their topics whole and keeps the newest value of each key in memory.
 * Thread-safe.
 */
final class GlobalTables implements GlobalRows, AutoCloseable {
    private static final Duration IDLE = Duration.ofMillis(200);
    /** The objects of a row, without its key and value. */
    private static final long ROW_BYTES = 120;

    private final TaskReports reports;
    private final Map<String, Map<Bytes, byte[]>> tables = new HashMap<>();
    private final long mostBytes = Runtime.getRuntime().maxMemory() / 4;
    private final CountDownLatch loaded = new CountDownLatch(1);
    private final @Nullable Consumer<byte[], byte[]> reader;
    private long usedBytes;
    private volatile boolean isClosed;

    /** Begins to read these topics. */
    GlobalTables(JofkaClient client, Set<String> topics, TaskReports reports) {
        this.reports = reports;
        topics.forEach(topic -> tables.put(topic, new ConcurrentHashMap<>()));
        if (topics.isEmpty()) {
            reader = null;
            loaded.countDown();
            return;
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (String topic : topics) {
            client.admin().topics().offsets(topic, "latest").offsets().forEach(end -> {
                Long offset = end.offset();
                ends.put(new TopicPartition(topic, end.partition()), offset == null ? 0 : offset);
            });
        }
        Consumer<byte[], byte[]> consumer = client.consumer(new ConsumerConfig(), Serde.bytes(), Serde.bytes());
        consumer.assign(ends.keySet());
        reader = consumer;
        Thread.ofPlatform().name("jofka-global-tables").daemon().start(() -> run(consumer, ends));
    }

    private void run(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
        try (consumer) {
            while (!isClosed) {
                try {
                    consumer.poll(IDLE).forEach(this::apply);
                    ends.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
                    if (ends.isEmpty()) {
                        loaded.countDown();
                    }
                } catch (JofkaException e) {
                    if (!e.isRetriable()) {
                        throw e;
                    }
                    LockSupport.parkNanos(IDLE.toNanos());
                }
            }
        } catch (TaskFailure e) {
            reports.failed(e);
        } catch (RuntimeException | Error e) {
            if (!isClosed) {
                reports.failed(new TaskFailure("The global tables cannot be read: " + e, e));
            }
        }
    }

    private void apply(ConsumerRecord<byte[], byte[]> record) {
        byte[] key = record.key();
        Map<Bytes, byte[]> rows = tables.get(record.topic());
        if (key == null || rows == null) {
            return;
        }
        Bytes row = Bytes.of(key);
        byte[] value = record.value();
        byte[] before = value == null ? rows.remove(row) : rows.put(row, value);
        usedBytes += (value == null ? 0 : size(key, value)) - (before == null ? 0 : size(key, before));
        if (usedBytes > mostBytes) {
            throw new TaskFailure(
                    "The global tables use more than a quarter of the heap. Give the member more, or join the topic '"
                            + record.topic() + "' as a table.",
                    null);
        }
    }

    private static long size(byte[] key, byte[] value) {
        return ROW_BYTES + key.length + value.length;
    }

    /** Waits until all topics have been read to the end that they had. Returns false if it is stopped before. */
    boolean awaitLoaded(BooleanSupplier isStopped) throws InterruptedException {
        while (!loaded.await(IDLE.toMillis(), TimeUnit.MILLISECONDS)) {
            if (isStopped.getAsBoolean() || isClosed) {
                return false;
            }
        }
        return true;
    }

    @Override
    public byte @Nullable [] find(String topic, Bytes key) {
        Map<Bytes, byte[]> rows = tables.get(topic);
        return rows == null ? null : rows.get(key);
    }

    @Override
    public void close() {
        isClosed = true;
        if (reader != null) {
            reader.wakeUp();
        }
    }
}
