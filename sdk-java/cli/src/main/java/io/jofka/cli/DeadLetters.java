package io.jofka.cli;

import io.jofka.api.model.PartitionOffset;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.UnreachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records that a stream-processing application could not handle. They are given to it again through its topic {@code
 * <application>.resent}. A group of that name remembers which ones were.
 */
final class DeadLetters {
    private static final Duration WAIT = Duration.ofMillis(500);
    /** Headers that describe the last failure. They are removed when a record is resent. */
    private static final Set<String> ERROR_HEADERS = Set.of("jofka-step", "jofka-kind", "jofka-text");

    private final JofkaClient client;
    private final String errors;
    private final String resent;
    /** For each partition of the dead-letter topic, where its last error came from. */
    private final Map<Integer, String> lastOrigins = new HashMap<>();

    private final Duration stallTimeout;

    /** @param stallTimeout how long to wait for a partition that nobody serves */
    DeadLetters(JofkaClient client, String application, Duration stallTimeout) {
        this.client = client;
        this.stallTimeout = stallTimeout;
        this.errors = application + ".errors";
        this.resent = application + ".resent";
    }

    /** Sends all that have come since the last time. Returns how many there were. */
    long resend() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (PartitionOffset end :
                client.admin().topics().offsets(errors, "latest").offsets()) {
            Long offset = end.offset();
            if (offset != null && offset > 0) {
                ends.put(new TopicPartition(errors, end.partition()), offset);
            }
        }
        long sent = 0;
        try (Consumer<byte[], byte[]> consumer =
                        client.consumer(new ConsumerConfig(resent).autoCommit(false), Serde.bytes(), Serde.bytes());
                Producer<byte[], byte[]> producer =
                        client.producer(new ProducerConfig(), Serde.bytes(), Serde.bytes())) {
            consumer.assign(ends.keySet());
            Map<TopicPartition, Long> left = new HashMap<>(ends);
            long movedNanos = System.nanoTime();
            while (!left.isEmpty()) {
                Map<TopicPartition, Long> before = positions(consumer, ends);
                List<CompletableFuture<RecordMetadata>> stored = new ArrayList<>();
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(WAIT)) {
                    if (record.offset() < ends.getOrDefault(record.topicPartition(), 0L)
                            && isError(record)
                            && !isRepetition(record)) {
                        stored.add(send(producer, toResendRecord(record)));
                    }
                }
                stored.forEach(DeadLetters::await);
                sent += stored.size();
                Map<TopicPartition, Long> after = positions(consumer, ends);
                if (!after.equals(before)) {
                    // at once, so that after a failure these are not sent again
                    consumer.commit(after);
                    movedNanos = System.nanoTime();
                } else if (System.nanoTime() - movedNanos > stallTimeout.toNanos()) {
                    throw new UnreachableException(
                            "Cannot read " + errors + " any further. " + sent + " records were sent.", null);
                }
                left.entrySet().removeIf(end -> after.getOrDefault(end.getKey(), 0L) >= end.getValue());
            }
        }
        return sent;
    }

    /** How far each partition was read, but not beyond the end that it had. */
    private static Map<TopicPartition, Long> positions(Consumer<?, ?> consumer, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        ends.forEach((partition, end) -> positions.put(partition, Math.min(end, consumer.position(partition))));
        return positions;
    }

    /** With a callback, the producer leaves it to this command to report a failure. */
    private static CompletableFuture<RecordMetadata> send(
            Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
        CompletableFuture<RecordMetadata> stored = new CompletableFuture<>();
        producer.send(record, (place, failure) -> {
            if (failure == null) {
                stored.complete(place);
            } else {
                stored.completeExceptionally(failure);
            }
        });
        return stored;
    }

    private static void await(CompletableFuture<RecordMetadata> stored) {
        try {
            stored.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JofkaException why ? why : e;
        }
    }

    /** Earlier versions wrote a dead letter for each failure of a record, one after the other. */
    private boolean isRepetition(ConsumerRecord<?, ?> record) {
        String origin = Stream.of("jofka-topic", "jofka-partition", "jofka-offset", "jofka-time")
                .map(record::header)
                .collect(Collectors.joining(" "));
        // events that a step had held have no offset
        return origin.equals(lastOrigins.put(record.partition(), origin))
                && !"-1".equals(record.header("jofka-offset"));
    }

    /** Only errors with a known source topic are resent. Late records would only be late again. */
    private static boolean isError(ConsumerRecord<?, ?> record) {
        return "error".equals(record.header("jofka-kind")) && record.header("jofka-topic") != null;
    }

    private ProducerRecord<byte[], byte[]> toResendRecord(ConsumerRecord<byte[], byte[]> record) {
        List<Header> headers = record.headers().stream()
                .filter(header -> !ERROR_HEADERS.contains(header.name()))
                .toList();
        int partition = Integer.parseInt(String.valueOf(record.header("jofka-partition")));
        return new ProducerRecord<>(resent, partition, null, record.key(), record.value(), headers);
    }
}
