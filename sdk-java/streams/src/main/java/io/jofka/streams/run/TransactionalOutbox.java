package io.jofka.streams.run;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.sdk.error.ProblemException;
import io.jofka.streams.state.Row;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Makes each commit one transaction. Whoever opens the outbox of a task ends what its last owner left open. */
final class TransactionalOutbox implements Outbox {
    /** Below the default maximum transaction timeout of a cluster. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private final JofkaClient client;
    private final TopicPartition state;
    private final Transactions<byte[], byte[]> transactions;
    private @Nullable Transaction<byte[], byte[]> open;
    /** The offset after the last row that was stored, as the producer's thread tells it. */
    private final AtomicLong applied = new AtomicLong();

    /** @param mayBlock whether steps may wait for minutes between two commits */
    TransactionalOutbox(JofkaClient client, TopicPartition state, boolean mayBlock) {
        this.client = client;
        this.state = state;
        this.transactions = mayBlock ? withLongTimeout() : take(new ProducerConfig());
    }

    private Transactions<byte[], byte[]> take(ProducerConfig config) {
        return client.transactions(state.topic() + "-" + state.partition(), config, Serde.bytes(), Serde.bytes());
    }

    /** A transaction that timed out would be repeated, and time out again. */
    private Transactions<byte[], byte[]> withLongTimeout() {
        try {
            return take(new ProducerConfig().transactionTimeout(LONG));
        } catch (ProblemException e) {
            if (!e.is(Fault.INVALID_TRANSACTION_TIMEOUT)) {
                throw e;
            }
            return take(new ProducerConfig());
        }
    }

    private Transaction<byte[], byte[]> transaction() {
        Transaction<byte[], byte[]> current = open;
        if (current == null) {
            current = transactions.begin();
            open = current;
        }
        return current;
    }

    @Override
    public void send(List<ProducerRecord<byte[], byte[]>> records) {
        if (!records.isEmpty()) {
            records.forEach(transaction()::send);
        }
    }

    @Override
    public long commit(List<Row> rows) {
        if (!rows.isEmpty()) {
            for (Row row : rows.subList(0, rows.size() - 1)) {
                transaction().send(record(row));
            }
            transaction().send(record(rows.getLast()), (stored, why) -> stored(stored));
        }
        Transaction<byte[], byte[]> ending = open;
        if (ending != null) {
            ending.commit();
            open = null;
        }
        return applied.get();
    }

    private ProducerRecord<byte[], byte[]> record(Row row) {
        return new ProducerRecord<>(
                state.topic(), state.partition(), null, row.key().array(), row.value(), List.of());
    }

    /** All rows before the last one of a commit are those of this task. After a very late retry, its offset is not known. */
    private void stored(@Nullable RecordMetadata last) {
        if (last != null && last.offset() >= 0) {
            applied.set(last.offset() + 1);
        }
    }

    @Override
    public void close() {
        transactions.close();
    }
}
