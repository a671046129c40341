package io.jofka.tests.product.clients;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Credentials;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.JofkaException;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The producers of Kafka and of the SDK. They live through the whole plan, unless a change of the cluster ends them. */
public final class Producers implements AutoCloseable {
    private final World world;
    private @Nullable KafkaProducer<String, String> kafka;
    private @Nullable JofkaClient client;
    private @Nullable Producer<String, String> sdk;
    private int changesAtStart;

    private Producers(World world) {
        this.world = world;
        changesAtStart = world.model().changes();
    }

    public static Producers of(World world) {
        return world.client(Producers.class, "", () -> new Producers(world));
    }

    /** Returns false if the producer has ended. Its successor must not fail before the next change. */
    public boolean sendWithKafka(Batch batch) {
        KafkaClients.awaitMetadata(world);
        if (kafka == null) {
            kafka = KafkaClients.producer(world, Map.of("compression.type", "lz4"));
        }
        try {
            KafkaClients.send(world, kafka, batch);
            return true;
        } catch (KafkaException e) {
            fail(e);
            return false;
        }
    }

    /** The same with the SDK. */
    public boolean sendWithSdk(Batch batch) {
        KafkaClients.awaitMetadata(world);
        if (sdk == null) {
            String[] addresses = world.site().members().stream()
                    .map(node -> world.site().restUri(node).toString())
                    .toArray(String[]::new);
            client = new JofkaClient(
                    ClientConfig.of(addresses).credentials(Credentials.basic(Site.ADMIN, Site.PASSWORD)));
            sdk = client.producer(Serde.text(), Serde.text());
        }
        Producer<String, String> producer = sdk;
        try {
            for (int i = 0; i < batch.records().size(); i++) {
                RecordFacts facts = batch.records().get(i);
                var record = new ProducerRecord<>(batch.topicName(), facts.key(), facts.value())
                        .at(Instant.ofEpochMilli(facts.timestampMs()))
                        .with("id", facts.id());
                RecordMetadata stored = world.site()
                        .await("the SDK's producer", () -> producer.send(record).get());
                batch.acknowledge(i, stored.partition(), stored.offset());
            }
            return true;
        } catch (JofkaException e) {
            fail(e);
            return false;
        }
    }

    /** The outcome of the records stays open. */
    private void fail(RuntimeException failure) {
        Rule.ANSWER.check(world.model().changes() != changesAtStart, () -> "a producer has failed: " + failure);
        changesAtStart = world.model().changes();
        close();
    }

    @Override
    public void close() {
        if (kafka != null) {
            kafka.close(Duration.ZERO);
            kafka = null;
        }
        if (client != null && sdk != null) {
            sdk.close(Duration.ZERO);
            client.close();
            sdk = null;
        }
    }
}
