package io.jofka.sdk;

import java.util.function.Consumer;

/**
 * Transactions of one transactional id: what a transaction sends, and the offsets of what was read for it, becomes visible
 * together or not at all. There is one transaction at a time: any thread may call {@code run}, and waits for the calls of others.
 *
 * <pre>{@code
 * while (running) {
 *     List<ConsumerRecord<String, String>> records = consumer.poll(Duration.ofSeconds(1));
 *     transactions.run(consumer, transaction -> {
 *         records.forEach(record -> transaction.send("copy", record.key(), record.value()));
 *     });
 * }
 * }</pre>
 *
 * <p>Only one process may use a transactional id. A new one takes it over; the calls of the other then fail with {@code
 * FENCED_TRANSACTIONAL_ID}.
 */
public interface Transactions<K, V> extends AutoCloseable {
    /**
     * Does the work in a transaction and commits it. If the transaction fails for a passing reason, it is aborted, and the
     * work is repeated in a new one, until {@link ProducerConfig#deliveryTimeout} has passed. So the work must not poll.
     *
     * <p>If the work or the transaction fails for good, nothing is visible, and consumers that {@link Transaction#offsets}
     * has named return the same records again. If it had not named one yet, the next transaction that does so after
     * another poll is aborted, and rewinds it.
     *
     * @return whether the transaction is committed; false if the work aborted it, or a consumer had lost partitions to other
     *     members of its group. Then nothing is visible either, and the next {@code poll} continues correctly
     */
    boolean run(Consumer<Transaction<K, V>> work);

    /**
     * Like {@link #run(Consumer)}, and commits everything that the consumer has returned. Unless the transaction is
     * committed, the next {@code poll} returns these records again. The consumer needs {@link ConsumerConfig#autoCommit
     * autoCommit(false)}. If a transient failure outlasts the delivery timeout, it warns and returns false.
     */
    default boolean run(io.jofka.sdk.Consumer<?, ?> consumer, Consumer<Transaction<K, V>> work) {
        return run(transaction -> {
            transaction.offsets(consumer);
            work.accept(transaction);
        });
    }

    /** Begins a transaction that you commit or abort. */
    Transaction<K, V> begin();

    /** Begins a transaction that also commits everything that the consumer returns until then. An abort rewinds the consumer. */
    default Transaction<K, V> begin(io.jofka.sdk.Consumer<?, ?> consumer) {
        throw new UnsupportedOperationException("These transactions cannot follow a consumer.");
    }

    /** Aborts the open transaction, if there is one. */
    @Override
    void close();
}
