package io.jofka.tests.workload;

import io.jofka.tests.history.Event;
import io.jofka.tests.history.RecordId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own producer with its defaults (idempotent, acks=all). It retries by itself while the node is down. */
final class KafkaClientProducer extends Client {
    private static final int IN_FLIGHT = 200;

    private final KafkaProducer<String, String> producer;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final int fill;
    private final Rates rates;
    private long nextNanos = System.nanoTime();

    KafkaClientProducer(Target target, String name, String codec, int fill, Rates rates) {
        super(target, name);
        this.fill = fill;
        this.rates = rates;
        target.history().idempotent(name);
        this.producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        target.kafka(),
                        "client.id",
                        name,
                        "compression.type",
                        codec,
                        "delivery.timeout.ms",
                        (int) PATIENCE.toMillis(),
                        "request.timeout.ms",
                        5_000,
                        "max.block.ms",
                        PATIENCE.toMillis(),
                        "reconnect.backoff.ms",
                        20,
                        "reconnect.backoff.max.ms",
                        100,
                        "retry.backoff.ms",
                        20,
                        "retry.backoff.max.ms",
                        100),
                new StringSerializer(),
                new StringSerializer());
    }

    @Override
    void step() throws InterruptedException {
        if (System.nanoTime() - nextNanos < 0 || !free.tryAcquire(100, TimeUnit.MILLISECONDS)) {
            pause();
            return;
        }
        nextNanos += rates.kafkaIntervalNanos();
        RecordId id = next();
        var _ = producer.send(
                new ProducerRecord<>(target.topic(), Target.key(id), Payload.of(id, fill)), (metadata, failure) -> {
                    free.release();
                    target.history().add(failure == null ? acknowledged(id, metadata) : new Event.Unknown(id));
                });
    }

    /** After a late retry, the leader may know that the record is stored, but no longer its offset. */
    private Event acknowledged(RecordId id, RecordMetadata metadata) {
        return metadata.hasOffset()
                ? new Event.Acked(id, target.place(metadata.partition()), metadata.offset())
                : new Event.Stored(id);
    }

    @Override
    void finish() {
        producer.flush();
        producer.close(Duration.ofSeconds(20));
    }
}
