package io.jofka.tests.sdk;

import static io.jofka.tests.sdk.SdkFixture.DEADLINE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.SchemaSpec;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.DataException;
import io.jofka.tests.harness.TestNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** A new typed topic for each test, which classes write and read. */
abstract class TypedTopicFixture {
    @SuppressWarnings("NullAway.Init")
    static TestNode node;

    final SdkFixture sdk = new SdkFixture(JofkaClient.connect(node.rest().toString()));
    final String topic = "t-" + UUID.randomUUID();

    @BeforeAll
    static void start() {
        node = TestNode.start("schema-changes");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void createTopic() {
        node.api().createTopic(topic, 1, Map.of("schema.value", "full"));
    }

    @AfterEach
    void close() {
        sdk.close();
    }

    void avro(String fields) {
        String record = "{'type':'record','name':'R','fields':[" + fields + "]}";
        sdk.client.admin().schemas().register(topic + "-value", SchemaSpec.avro(record.replace('\'', '"')));
    }

    void protobuf(String messages) {
        sdk.client
                .admin()
                .schemas()
                .register(topic + "-value", SchemaSpec.protobuf("syntax = \"proto3\"; " + messages));
    }

    <T> int send(Class<T> type, T value) {
        return send(Serde.json(type), value);
    }

    <T> int send(Serde<T> serde, T value) {
        try (Producer<String, T> producer = sdk.client.producer(Serde.text(), serde)) {
            return (int) producer.send(topic, value).join().offset();
        }
    }

    /** Sends with the newest version. */
    void sendJson(String json) {
        sdk.send(topic, 0, json.replace('\'', '"'));
    }

    <T> T read(Class<T> type, int offset) {
        return read(Serde.json(type), offset);
    }

    <T> T read(Serde<T> serde, int offset) {
        TopicPartition only = new TopicPartition(topic, 0);
        try (Consumer<String, T> consumer = sdk.client.consumer(new ConsumerConfig(), Serde.text(), serde)) {
            consumer.assign(List.of(only));
            consumer.seek(only, offset);
            return Objects.requireNonNull(consumer.poll(DEADLINE).getFirst().value());
        }
    }

    void assertUnreadable(Class<?> type, int offset) {
        assertThat(
                assertThrows(DataException.class, () -> read(type, offset))
                        .unreadableRecord()
                        .isPresent(),
                is(true));
    }

    void jsonSchema(String schema) {
        sdk.client.admin().schemas().register(topic + "-value", SchemaSpec.json(schema.replace("'", "\"")));
    }
}
