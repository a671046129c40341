package io.jofka.messaging;

import io.jofka.api.batch.Compression;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Interceptor;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.Serde;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Copies records to a dead-letter topic as they are stored. To know their bytes, it intercepts the consumer. */
final class DeadLetters implements Interceptor {
    private static final Logger LOG = System.getLogger("io.jofka.messaging");
    private static final String HEADER = "__dlq.errors.";
    private static final int MAX_MESSAGE_CHARS = 1000;

    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private final String group;

    /** Only for the thread of the consumer. */
    private final Map<Position, ConsumerRecord<byte[], byte[]>> lastPoll = new HashMap<>();

    private record Position(String topic, int partition, long offset) {}

    DeadLetters(JofkaClient client, String topic, String group) {
        // the original may have fitted its topic only because it was compressed
        this.producer =
                client.producer(new ProducerConfig().compression(Compression.GZIP), Serde.bytes(), Serde.bytes());
        this.topic = topic;
        this.group = group;
    }

    @Override
    public ConsumerRecord<byte[], byte[]> afterRead(ConsumerRecord<byte[], byte[]> record) {
        lastPoll.put(new Position(record.topic(), record.partition(), record.offset()), record);
        return record;
    }

    void forgetLastPoll() {
        lastPoll.clear();
    }

    /** Returns the bytes of a record of the last poll. */
    ConsumerRecord<byte[], byte[]> stored(String from, int partition, long offset) {
        return Objects.requireNonNull(lastPoll.get(new Position(from, partition, offset)));
    }

    CompletableFuture<RecordMetadata> send(ConsumerRecord<byte[], byte[]> record, Throwable why) {
        String reason = why.toString();
        LOG.log(
                Level.WARNING,
                "The record at offset " + record.offset() + " of " + record.topicPartition() + " goes to the topic '"
                        + topic + "': " + reason);
        return producer.send(new ProducerRecord<>(topic, null, null, record.key(), record.value(), record.headers())
                .with(HEADER + "topic", record.topic())
                .with(HEADER + "partition", Integer.toString(record.partition()))
                .with(HEADER + "offset", Long.toString(record.offset()))
                .with(HEADER + "group", group)
                .with(HEADER + "message", reason.substring(0, Math.min(reason.length(), MAX_MESSAGE_CHARS))));
    }

    void close(Duration longest) {
        producer.close(longest);
    }
}
