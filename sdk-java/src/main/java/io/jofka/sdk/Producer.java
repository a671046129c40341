package io.jofka.sdk;

import io.jofka.sdk.error.JofkaException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends records. Thread-safe. Share one producer between threads, so that their records are batched together.
 *
 * <p>Records of a partition are stored once and in the order of the {@code send} calls, even if nodes fail or leaders
 * change (unless {@link ProducerConfig#idempotent} is off). Their futures complete in the same order. Callbacks run in
 * a thread of the producer: move long work to another thread. A callback may wait for the future of another record; later
 * callbacks then run without waiting for it.
 */
public interface Producer<K, V> extends AutoCloseable {
    /**
     * Queues a record and returns immediately. Blocks only for the first record to a topic, and while the buffer is
     * full ({@link ProducerConfig#maxBlock}).
     *
     * <p>If the record fails, the future completes with a {@link io.jofka.sdk.error.JofkaException}. The record may be
     * stored nevertheless if {@code isOutcomeUnknown()} is true. Such failures are also logged, at a limited rate.
     *
     * @throws IllegalStateException if the producer is closed
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record);

    /**
     * Sends a record and calls {@code callback} with the result. Exactly one of its arguments is not null. For each
     * partition, callbacks run in the order of the records. They should be short.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    default void send(
            ProducerRecord<K, V> record, BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback) {
        send(record).whenComplete((stored, failure) -> callback.accept(stored, (JofkaException) failure));
    }

    /** Sends a record with a key. */
    default CompletableFuture<RecordMetadata> send(String topic, @Nullable K key, @Nullable V value) {
        return send(new ProducerRecord<>(topic, key, value));
    }

    /** Sends a record without a key. */
    default CompletableFuture<RecordMetadata> send(String topic, @Nullable V value) {
        return send(new ProducerRecord<>(topic, null, value));
    }

    /** Sends all queued records without delay, and returns when their futures have completed. */
    void flush();

    /** Sends all queued records and closes the producer. Waits for at most {@link ProducerConfig#deliveryTimeout}. */
    @Override
    void close();

    /** Like {@link #close()}, but waits for at most {@code longest}. Records that are not stored by then fail, and a warning
     * says how many. An interrupt shortens the wait to five seconds. */
    void close(Duration longest);
}
