package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.consume.UnconfirmedRecords;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.json.Problems;
import io.jofka.sdk.produce.TransactionOwner;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A transaction with a producer of its own, so that its batches are numbered from 0. */
final class OpenTransaction<K, V> implements Transaction<K, V> {
    static final String UNKNOWN =
            "It is not known whether the transaction was committed. Create the transactions and their"
                    + " consumers anew: they continue correctly.";

    /** Offsets of one consumer; {@code rewinds} if they cover everything that it has returned. */
    private record Read(Map<PartitionName, Long> offsets, boolean rewinds) {}

    /** The number of aborts that {@link UnconfirmedRecords#mayBeSkipped} gets to know. */
    private static final int REMEMBERED_ABORTS = 1_000;

    private final TransactionOwner owner;
    private final RecordProducer<K, V> producer;
    private final Map<RecordConsumer<?, ?>, Read> reads = new LinkedHashMap<>();
    private final AtomicReference<@Nullable JofkaException> failure = new AtomicReference<>();
    /** When this and earlier transactions of the transactional id were aborted. */
    private final NavigableSet<Long> aborts;
    /** The consumer whose offsets are taken at the commit. */
    private @Nullable Consumer<?, ?> input;

    private volatile boolean hasRecords;
    private boolean hasStaleInput;
    private volatile boolean isOver;
    private boolean isCommitted;
    /** Whether an attempt to commit has ended without an answer. */
    private boolean mayBeCommitted;

    OpenTransaction(TransactionOwner owner, RecordProducer<K, V> producer, NavigableSet<Long> aborts) {
        this.aborts = aborts;
        this.owner = owner;
        this.producer = producer;
    }

    private void checkOpen() {
        if (isOver) {
            throw new IllegalStateException("The transaction has ended.");
        }
    }

    boolean isOver() {
        return isOver;
    }

    boolean mayBeCommitted() {
        return mayBeCommitted;
    }

    boolean hasConsumers() {
        return !reads.isEmpty();
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** Whether the commit was rejected because a consumer has to return its records again. */
    boolean hasStaleInput() {
        return hasStaleInput;
    }

    /** Covers everything that the consumer has returned when the transaction commits. */
    void readFrom(Consumer<?, ?> consumer) {
        offsets(consumer);
        input = consumer;
    }

    @Override
    public void send(ProducerRecord<K, V> record) {
        send(record, (stored, why) -> {});
    }

    @Override
    public void send(
            ProducerRecord<K, V> record, BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback) {
        checkOpen();
        hasRecords = true;
        producer.send(record, (stored, why) -> {
            if (why != null) {
                failure.compareAndSet(null, why);
            }
            callback.accept(stored, why);
        });
    }

    @Override
    public void offsets(Consumer<?, ?> consumer) {
        checkOpen();
        RecordConsumer<?, ?> reader = reader(consumer);
        reads.put(reader, new Read(reader.uncommitted(), true));
    }

    @Override
    public void offsets(Consumer<?, ?> consumer, Map<TopicPartition, Long> offsets) {
        checkOpen();
        Map<PartitionName, Long> names = new HashMap<>();
        offsets.forEach((partition, offset) -> names.put(partition.name(), offset));
        reads.put(reader(consumer), new Read(names, false));
    }

    private static RecordConsumer<?, ?> reader(Consumer<?, ?> consumer) {
        if (consumer instanceof RecordConsumer<?, ?> known) {
            return known;
        }
        throw new IllegalArgumentException("The consumer must come from a JofkaClient.");
    }

    @Override
    public void commit() {
        checkOpen();
        if (input != null) {
            offsets(input);
        }
        reads.forEach((reader, read) -> {
            if (read.rewinds()) {
                checkInput(reader.unconfirmed());
            }
        });
        producer.flush();
        JofkaException why = failure.get();
        if (why != null) {
            throw why;
        }
        reads.forEach((reader, read) -> {
            if (!read.offsets().isEmpty()) {
                reader.commit(read.offsets(), owner::add);
            }
        });
        try {
            owner.commit();
        } catch (JofkaException e) {
            mayBeCommitted |= e.isOutcomeUnknown();
            throw e;
        }
        markCommitted();
    }

    private void checkInput(UnconfirmedRecords records) {
        if (records.isRewound() && hasRecords) {
            throw new IllegalStateException(
                    "The consumer was rewound after an aborted transaction and will return its records again. Poll before the next transaction, or they are processed twice.");
        }
        if (records.hasLostPartitions() || records.mayBeSkipped(aborts)) {
            hasStaleInput = true;
            throw new ProblemException(
                    records.hasLostPartitions()
                            ? Problems.of(
                                    Fault.REBALANCE_IN_PROGRESS,
                                    "The consumer has lost partitions with uncommitted records. Abort, and poll again.")
                            : Problems.of(
                                    Fault.TRANSACTION_ABORTABLE,
                                    "The consumer has returned records for a transaction that was aborted. Abort, and poll again."));
        }
    }

    private void markCommitted() {
        isOver = true;
        isCommitted = true;
        producer.abandon();
        reads.forEach((reader, read) -> {
            if (read.rewinds()) {
                reader.confirm(read.offsets());
            }
        });
    }

    @Override
    public void abort() {
        if (!isOver && abortForRetry()) {
            rewind();
        }
    }

    /** Aborts, and leaves the consumers where they are. Returns false if the transaction was committed after all. */
    boolean abortForRetry() {
        // without its producer, nothing of the transaction is on its way any more
        producer.abandon();
        try {
            if (owner.abort(!mayBeCommitted && !hasConsumers())) {
                markCommitted();
                return false;
            }
        } catch (ProblemException e) {
            if (e.is(Fault.FENCED_TRANSACTIONAL_ID)) {
                // another process has taken over the transactional id, and with it ended the transaction
                isOver = true;
                if (mayBeCommitted) {
                    throw new UnknownOutcomeException(UNKNOWN, e);
                }
                rewind();
            }
            throw e;
        }
        aborts.add(UnconfirmedRecords.now());
        if (aborts.size() > REMEMBERED_ABORTS) {
            aborts.pollFirst();
        }
        isOver = true;
        return true;
    }

    /** Has the consumers return the same records again. */
    void rewind() {
        reads.forEach((reader, read) -> {
            if (read.rewinds()) {
                reader.rewind();
            }
        });
    }
}
