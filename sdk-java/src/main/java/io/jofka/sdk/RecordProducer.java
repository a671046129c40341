package io.jofka.sdk;

import io.jofka.api.batch.RecordHeader;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.sdk.metrics.TaggedMeter;
import io.jofka.sdk.produce.CallbackQueue;
import io.jofka.sdk.produce.DeliveryCallback;
import io.jofka.sdk.produce.PendingRecord;
import io.jofka.sdk.produce.ProduceSettings;
import io.jofka.sdk.produce.RecordAccumulator;
import io.jofka.sdk.runtime.Timeouts;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A producer of typed records. A {@link RecordAccumulator} takes them as bytes. */
final class RecordProducer<K, V> implements Producer<K, V> {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    /** How long {@code close} waits in an interrupted thread. */
    private static final Duration INTERRUPTED_TIMEOUT = Duration.ofSeconds(5);

    private final ClientContext context;
    private final ProduceSettings settings;
    private final Serde<K> keys;
    private final Serde<V> values;
    private final List<Interceptor> interceptors;
    private final boolean propagatesTraces;
    private final RecordAccumulator accumulator;
    private final EncodingQueue encoding;
    private final SendFailureLog failures = new SendFailureLog();
    private final java.util.function.Consumer<RecordProducer<?, ?>> onClose;
    private volatile boolean isClosed;

    RecordProducer(
            ClientContext context,
            ProducerConfig config,
            ProduceSettings settings,
            Serde<K> keys,
            Serde<V> values,
            java.util.function.Consumer<RecordProducer<?, ?>> onClose) {
        this.context = context;
        this.settings = settings;
        this.keys = keys;
        this.values = values;
        this.interceptors = config.interceptors();
        this.propagatesTraces = config.traceContext();
        RecordEncoder encoder = new RecordEncoder(context, keys, values);
        this.accumulator =
                new RecordAccumulator(context.nodes(), context.topics(), settings, context.metrics(), encoder);
        this.encoding = new EncodingQueue(encoder, accumulator, settings);
        this.onClose = onClose;
    }

    long usedBytes() {
        return accumulator.usedBytes();
    }

    /** The future of a record, completed by the accumulator. */
    private final class FutureDelivery extends SendFuture<RecordMetadata> implements DeliveryCallback {
        private final String topic;
        private final long timestampMs;

        FutureDelivery(String topic, long timestampMs) {
            this.topic = topic;
            this.timestampMs = timestampMs;
        }

        @Override
        public void stored(int partition, long offset, long appendTimeMs) {
            RecordMetadata metadata =
                    new RecordMetadata(topic, partition, offset, appendTimeMs >= 0 ? appendTimeMs : timestampMs);
            notifyInterceptors(metadata, null);
            complete(metadata);
        }

        @Override
        public void failed(JofkaException why) {
            countFailure(topic);
            // nobody may ever look at the future
            failures.add(topic, why);
            notifyInterceptors(null, why);
            completeExceptionally(why);
        }
    }

    /** Calls back without a future, which would take more memory than a small record. */
    private final class CallbackDelivery implements DeliveryCallback {
        private final String topic;
        private final long timestampMs;
        private final BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback;

        CallbackDelivery(
                String topic,
                long timestampMs,
                BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback) {
            this.topic = topic;
            this.timestampMs = timestampMs;
            this.callback = callback;
        }

        @Override
        public void stored(int partition, long offset, long appendTimeMs) {
            ended(new RecordMetadata(topic, partition, offset, appendTimeMs >= 0 ? appendTimeMs : timestampMs), null);
        }

        @Override
        public void failed(JofkaException why) {
            countFailure(topic);
            ended(null, why);
        }

        private void ended(@Nullable RecordMetadata metadata, @Nullable JofkaException why) {
            notifyInterceptors(metadata, why);
            try {
                callback.accept(metadata, why);
            } catch (RuntimeException | Error e) {
                // the callbacks of later records must still run
                LOG.log(Level.WARNING, "A callback failed.", e);
            }
        }
    }

    private void countFailure(String topic) {
        context.metrics().count(Meter.RECORDS_FAILED, 1);
        context.metrics().count(TaggedMeter.TOPIC_RECORDS_FAILED, Map.of("topic", topic), 1);
    }

    private void notifyInterceptors(@Nullable RecordMetadata metadata, @Nullable JofkaException why) {
        for (int i = 0; i < interceptors.size(); i++) {
            try {
                interceptors.get(i).afterSend(metadata, why);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "An interceptor failed.", e);
            }
        }
    }

    private static long timestampMs(ProducerRecord<?, ?> record) {
        return record.timestamp() == null
                ? System.currentTimeMillis()
                : record.timestamp().toEpochMilli();
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record) {
        FutureDelivery delivery = new FutureDelivery(record.topic(), timestampMs(record));
        send(record, delivery.timestampMs, delivery);
        return delivery;
    }

    @Override
    public void send(
            ProducerRecord<K, V> record, BiConsumer<@Nullable RecordMetadata, @Nullable JofkaException> callback) {
        long timestampMs = timestampMs(record);
        send(record, timestampMs, new CallbackDelivery(record.topic(), timestampMs, callback));
    }

    private void send(ProducerRecord<K, V> record, long timestampMs, DeliveryCallback delivery) {
        if (isClosed) {
            throw new IllegalStateException("The producer is closed.");
        }
        try {
            K key = record.key();
            V value = record.value();
            byte[] keyBytes = key == null ? null : bytes(keys, key, "key");
            byte[] valueBytes = value == null ? null : bytes(values, value, "value");
            ProducerRecord<byte[], byte[]> raw = null;
            if (!interceptors.isEmpty()) {
                raw = new ProducerRecord<>(
                        record.topic(), record.partition(), record.timestamp(), keyBytes, valueBytes, record.headers());
                for (Interceptor interceptor : interceptors) {
                    raw = interceptor.beforeSend(raw);
                }
            }
            if (raw == null) {
                append(record, timestampMs, keyBytes, valueBytes, delivery);
            } else {
                append(raw, timestampMs, raw.key(), raw.value(), delivery);
            }
        } catch (JofkaException rejected) {
            delivery.failed(rejected);
        }
    }

    private void append(
            ProducerRecord<?, ?> record,
            long timestampMs,
            byte @Nullable [] key,
            byte @Nullable [] value,
            DeliveryCallback callback) {
        String topic = record.topic();
        int partition = Objects.requireNonNullElse(record.partition(), -1);
        List<Header> headers = propagatesTraces ? TraceContext.withCurrent(record.headers()) : record.headers();
        PendingRecord pending = new PendingRecord(timestampMs, key, value, headers(headers), callback);
        check(topic, DelayChecks.delayMs(timestampMs, pending.headers()));
        boolean converts = keys.form().isPlain() || values.form().isPlain();
        if (!converts || (context.schemas().isKnownAsPlain(topic) && encoding.awaitTopicDrained(topic))) {
            accumulator.append(topic, partition, pending);
            return;
        }
        encoding.add(topic, partition, pending);
    }

    /** Blocks for a lookup if the topic is not cached, or if such a long delay has not been validated yet. */
    private void check(String topic, long delayMs) {
        if (delayMs > 0 || !context.topics().isKnown(topic)) {
            new Retries(settings.maxBlock()).call(() -> {
                context.delays().check(topic, delayMs);
                return context.topics().of(topic);
            });
        }
    }

    private static List<RecordHeader> headers(List<Header> headers) {
        if (headers.isEmpty()) {
            return List.of();
        }
        List<RecordHeader> all = new ArrayList<>(headers.size());
        for (Header header : headers) {
            byte[] value = header.value();
            all.add(new RecordHeader(header.name(), value == null ? null : ByteBuffer.wrap(value)));
        }
        return all;
    }

    private static <T> byte[] bytes(Serde<T> serde, T value, String what) {
        try {
            return serde.toBytes(value);
        } catch (RuntimeException e) {
            throw new DataException("Cannot serialize the " + what + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void flush() {
        try {
            flush(Timeouts.endNanos(Timeouts.FOREVER));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException("Interrupted while records were being sent.", e);
        }
    }

    private boolean flush(long endNanos) throws InterruptedException {
        CallbackQueue.beforeWaiting();
        return encoding.flush(endNanos) && accumulator.flush(Timeouts.left(endNanos));
    }

    /** Flushes despite interrupts, which shorten the time. Returns the number of records that have no result yet. */
    long flushWithin(Duration longest) {
        long endNanos = Timeouts.endNanos(longest);
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return flush(endNanos) ? 0 : encoding.pendingCount() + accumulator.pendingCount();
                } catch (InterruptedException hurry) {
                    isInterrupted = true;
                    endNanos = Timeouts.endNanos(Timeouts.min(Timeouts.left(endNanos), INTERRUPTED_TIMEOUT));
                }
            }
        } finally {
            failures.report();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        close(settings.deliveryTimeout());
    }

    @Override
    public void close(Duration longest) {
        boolean wasClosed = isClosed;
        isClosed = true;
        long left = flushWithin(longest);
        if (left > 0 && !wasClosed) {
            LOG.log(Level.WARNING, "A producer was closed before all records were stored. Records given up: " + left);
        }
        abandon();
    }

    /** Closes the producer at once, and fails the records that are not sent yet. */
    void abandon() {
        isClosed = true;
        encoding.close();
        onClose.accept(this);
        accumulator.close();
    }
}
