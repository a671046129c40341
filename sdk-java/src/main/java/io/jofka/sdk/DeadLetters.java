package io.jofka.sdk;

import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Copies the records that a listener gives up to its dead-letter topic, with the headers that queues use. Thread-safe. */
final class DeadLetters {
    private static final String PREFIX = "__dlq.errors.";
    /** This header names the original topic, whose schemas the nodes use to decode the copy. */
    static final String ORIGIN = PREFIX + "topic";

    private static final int MAX_REASON = 1_000;

    private final ClientContext context;
    private final String group;
    private final String topic;
    private final RecordProducer<byte[], byte[]> compressed;
    private final RecordProducer<byte[], byte[]> uncompressed;

    DeadLetters(ClientContext context, String group, String topic) {
        this.context = context;
        this.group = group;
        this.topic = topic;
        // the original may have fitted its topic only because it was compressed
        this.compressed = producer(context, Compression.GZIP);
        this.uncompressed = producer(context, Compression.NONE);
    }

    private static RecordProducer<byte[], byte[]> producer(ClientContext context, Compression codec) {
        ProducerConfig config = new ProducerConfig().compression(codec);
        return new RecordProducer<>(context, config, config.settings(), Serde.bytes(), Serde.bytes(), closed -> {});
    }

    String topic() {
        return topic;
    }

    /** Returns when the copy is stored. */
    void copy(FetchedRecord stored, int attempts, Throwable why) throws InterruptedException, ExecutionException {
        ConsumerRecord<byte[], byte[]> record = RecordReader.asBytes(stored);
        List<Header> headers = new ArrayList<>(record.headers());
        headers.add(Header.of(ORIGIN, record.topic()));
        headers.add(Header.of(PREFIX + "partition", Integer.toString(record.partition())));
        headers.add(Header.of(PREFIX + "offset", Long.toString(record.offset())));
        headers.add(Header.of(PREFIX + "group", group));
        headers.add(Header.of(PREFIX + "delivery.count", Integer.toString(attempts)));
        headers.add(Header.of(PREFIX + "message", truncateReason(why.toString())));
        try {
            send(compressed, record, headers);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof ProblemException rejection
                    && rejection.problem().status() == 413)) {
                throw e;
            }
            // the extra headers or gzip's overhead may have pushed the record over the size limit
            send(uncompressed, record, record.headers());
        }
    }

    private void send(Producer<byte[], byte[]> producer, ConsumerRecord<byte[], byte[]> record, List<Header> headers)
            throws InterruptedException, ExecutionException {
        ProducerRecord<byte[], byte[]> copy =
                new ProducerRecord<>(topic, null, null, record.key(), record.value(), headers);
        try {
            store(producer, copy);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof ProblemException rejection && rejection.is(Fault.INVALID_RECORD))) {
                throw e;
            }
            store(producer, encoded(copy));
        }
    }

    /** A typed dead-letter topic also gets plain records, such as those from before their own topic was typed. */
    private ProducerRecord<byte[], byte[]> encoded(ProducerRecord<byte[], byte[]> plain) throws ExecutionException {
        try {
            return new RecordEncoder(context, serdeOf(plain.key()), serdeOf(plain.value())).encode(plain);
        } catch (JofkaException e) {
            throw new ExecutionException(e);
        }
    }

    private static Serde<?> serdeOf(byte @Nullable [] part) {
        boolean isText = part != null
                && Arrays.equals(new String(part, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), part);
        return isText ? Serde.text() : Serde.bytes();
    }

    private static void store(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> copy)
            throws InterruptedException, ExecutionException {
        CompletableFuture<Boolean> copied = new CompletableFuture<>();
        producer.send(copy, (place, failure) -> {
            if (failure == null) {
                copied.complete(true);
            } else {
                copied.completeExceptionally(failure);
            }
        });
        copied.get();
    }

    static String truncateReason(String reason) {
        return reason.codePointCount(0, reason.length()) <= MAX_REASON
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(0, MAX_REASON));
    }

    /** Copies that are not stored by now belong to records that stay uncommitted. */
    void close() {
        compressed.abandon();
        uncompressed.abandon();
    }
}
