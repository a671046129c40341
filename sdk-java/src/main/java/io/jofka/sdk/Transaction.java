package io.jofka.sdk;

import io.jofka.sdk.error.JofkaException;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An open transaction. {@code send} is thread-safe. After any failure, only {@link #abort} is left. The nodes abort a
 * transaction that is open for longer than {@link ProducerConfig#transactionTimeout}.
 */
public interface Transaction<K, V> {
    /** Queues a record, as {@link Producer#send} does. If it cannot be stored, {@link #commit} fails. */
    void send(ProducerRecord<K, V> record);

    /**
     * Sends a record and calls {@code callback} with the result, as {@link Producer#send(ProducerRecord, BiConsumer)} does:
     * before {@link #commit} returns. A stored record is visible only if the transaction is committed.
     */
    default void send(
            ProducerRecord<K, V> record, BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback) {
        throw new UnsupportedOperationException("This transaction does not tell where records are stored.");
    }

    /** Sends a record with a key. */
    default void send(String topic, @Nullable K key, @Nullable V value) {
        send(new ProducerRecord<>(topic, key, value));
    }

    /** Sends a record without a key. */
    default void send(String topic, @Nullable V value) {
        send(new ProducerRecord<>(topic, null, value));
    }

    /**
     * Commits everything that {@code poll} has returned so far, if the transaction is committed. If it is not, the consumer
     * returns these records again. The consumer needs {@link ConsumerConfig#autoCommit autoCommit(false)}.
     */
    void offsets(Consumer<?, ?> consumer);

    /**
     * Commits these offsets in the name of the consumer, if the transaction is committed: for each partition, the offset of
     * the next record to read. The positions of the consumer stay as they are, whatever the outcome.
     */
    void offsets(Consumer<?, ?> consumer, Map<TopicPartition, Long> offsets);

    /**
     * Sends everything queued and commits the transaction. When the call returns, its outcome is final and readers
     * see it, unless an earlier transaction is still open in a partition or a partition is unavailable.
     *
     * @throws io.jofka.sdk.error.JofkaException if a record could not be stored, or the transaction is already aborted.
     *     Nothing is visible once {@link #abort} has returned
     */
    void commit();

    /** Aborts the transaction. Without an effect if it has ended. */
    void abort();
}
