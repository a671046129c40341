package io.jofka.streams.run;

import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.error.JofkaException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The records that one task has sent and that are not acknowledged yet. */
final class Deliveries {
    private final Producer<byte[], byte[]> producer;
    private final AtomicLong open = new AtomicLong();
    private final AtomicReference<@Nullable JofkaException> failure = new AtomicReference<>();

    /** The producer may be shared with other tasks. */
    Deliveries(Producer<byte[], byte[]> producer) {
        this.producer = producer;
    }

    void send(List<ProducerRecord<byte[], byte[]>> records) {
        if (records.isEmpty()) {
            return;
        }
        open.addAndGet(records.size());
        BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback = this::ended;
        for (ProducerRecord<byte[], byte[]> record : records) {
            producer.send(record, callback);
        }
    }

    private void ended(@Nullable RecordMetadata stored, @Nullable JofkaException why) {
        if (why != null) {
            failure.compareAndSet(null, why);
        }
        if (open.decrementAndGet() > 0 && why == null) {
            return;
        }
        synchronized (this) {
            notifyAll();
        }
    }

    /** Waits until all records are stored. Throws what went wrong with one of them. */
    synchronized void await() throws InterruptedException {
        while (open.get() > 0 && failure.get() == null) {
            wait();
        }
        JofkaException why = failure.get();
        if (why != null) {
            throw why;
        }
    }
}
