package io.jofka.tests.sdk;

import static io.jofka.tests.sdk.SdkFixture.DEADLINE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.model.RegisteredSchema;
import io.jofka.api.model.SchemaSpec;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.Header;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.SchemaSerde;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Worker;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java records in plain and typed topics, through every kind of client of the SDK. */
public class ObjectsIT {
    private static final Serde<Order> ORDERS = Serde.json(Order.class);
    private static final Map<String, SchemaSpec> SCHEMAS = Map.of(
            "avro",
            SchemaSpec.avro("""
                {"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"item","type":"string"}]}"""),
            "protobuf",
            SchemaSpec.protobuf("syntax = \"proto3\"; message Order { int64 id = 1; string item = 2; }"),
            "json",
            SchemaSpec.json("""
                {"type":"object","required":["item"],"properties":{"item":{"type":"string"}}}"""));

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    private final SdkFixture sdk =
            new SdkFixture(JofkaClient.connect(node.rest().toString()));
    private final JofkaClient client = sdk.client;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("objects").withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void close() {
        sdk.close();
    }

    public record Order(long id, @Nullable String item) {}

    private RegisteredSchema typed(String topic, SchemaSpec schema) {
        node.api().createTopic(topic, 1, Map.of("schema.value", "full"));
        return client.admin().schemas().register(topic + "-value", schema);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "avro", "protobuf", "json"})
    void theSameCodeWorksForEveryKindOfTopic(String topic) {
        if (topic.equals("plain")) {
            client.admin().topics().create(topic, 1);
        } else {
            typed(topic, Objects.requireNonNull(SCHEMAS.get(topic)));
        }
        client.admin().queues().set(topic + "-jobs", topic);
        List<Order> orders = LongStream.range(0, 30)
                .mapToObj(i -> new Order(1712238412889623555L + i, "Müsli \"" + i + "\""))
                .toList();
        try (Producer<String, Order> producer = client.producer(Serde.text(), ORDERS)) {
            orders.subList(0, 29).forEach(order -> {
                var _ = producer.send(topic, "ada", order);
            });
        }
        try (var transactions = client.transactions(topic, Serde.text(), ORDERS)) {
            transactions.run(transaction -> transaction.send(topic, "ada", orders.getLast()));
        }
        List<Order> listened = new CopyOnWriteArrayList<>();
        List<Order> worked = new CopyOnWriteArrayList<>();
        List<Order> polled = new ArrayList<>();
        try (Listener _ = client.listener(topic, Serde.text(), ORDERS)
                        .topics(topic)
                        .start(record -> listened.add(record.value()));
                Worker _ = client.worker(topic + "-jobs", Serde.text(), ORDERS)
                        .concurrency(8)
                        .start(job -> worked.add(job.value()));
                Consumer<String, Order> consumer = client.consumer(topic + "-loop", Serde.text(), ORDERS)) {
            consumer.subscribe(topic);
            Await.until(DEADLINE, "all orders", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> polled.add(record.value()));
                return polled.size() + listened.size() + worked.size() == 3 * orders.size();
            });
        }
        assertThat(polled, is(orders));
        assertThat(listened, is(orders));
        assertThat(worked, containsInAnyOrder(orders.toArray()));
        assertThat(sdk.read(topic, ORDERS, 1).getFirst().value(), is(orders.getFirst()));
        assertThat(sdk.read(topic, Serde.text(), 1).getFirst().value(), startsWith("{"));
        JsonNode stored = node.api()
                .get("/topics/" + topic + "/records?maxRecords=1")
                .json()
                .at("/records/0");
        assertThat(stored.at("/value/id").asText(), is("1712238412889623555"));
        assertThat(stored.has("valueSchemaId"), is(!topic.equals("plain")));
    }

    @Test
    void aRecordThatDoesNotFitFailsAloneAndLargeOnesKeepTheirOrder() {
        typed("strict", Objects.requireNonNull(SCHEMAS.get("avro")));
        List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
        try (Producer<String, Order> producer = client.producer(Serde.text(), ORDERS)) {
            for (int i = 0; i < 12; i++) {
                sent.add(producer.send(
                        "strict", i == 9 ? null : new Order(i, i == 5 ? null : "\u0001".repeat(300_000))));
            }
        }
        assertThat(
                assertThrows(CompletionException.class, sent.remove(5)::join).getMessage(),
                allOf(containsString("topic 'strict'"), containsString("/item")));
        assertThat(
                sent.stream().map(one -> one.join().offset()).toList(),
                is(LongStream.range(0, 11).boxed().toList()));
        List<Long> ids = new CopyOnWriteArrayList<>();
        try (Listener _ = client.listener("strict", Serde.text(), ORDERS)
                .topics("strict")
                .start(record ->
                        ids.add(record.value() == null ? -1 : record.value().id()))) {
            sdk.awaitCommitted("strict", 11);
        }
        assertThat(ids, contains(0L, 1L, 2L, 3L, 4L, 6L, 7L, 8L, -1L, 10L, 11L));
    }

    public record Line(int unitPrice, String currency) {}

    public record Invoice(long orderId, List<Line> lineItems, Map<String, Line> extra_items) {}

    private <T> T roundTrip(String topic, Class<T> type, T value) {
        try (Producer<String, T> producer = client.producer(Serde.text(), Serde.json(type))) {
            int count = (int) producer.send(topic, value).join().offset() + 1;
            return Objects.requireNonNull(
                    sdk.read(topic, Serde.json(type), count).getLast().value());
        }
    }

    @Test
    void protobufFieldsHaveTheNamesOfTheClassAndSurviveARename() {
        String schema = """
            syntax = "proto3";
            message Invoice { int64 order_id = 1; repeated Line line_items = 2; map<string, Line> extra_items = 3; }
            message Line { int32 unit_price = 1; string currency = 2; }""";
        typed("invoices", SchemaSpec.protobuf(schema));
        Invoice sent = new Invoice(17, List.of(new Line(5, "EUR")), Map.of("gift_wrap", new Line(1, "EUR")));
        assertThat(roundTrip("invoices", Invoice.class, sent), is(sent));
        client.admin().schemas().register("invoices-value", SchemaSpec.protobuf(schema.replace("order_id", "id")));
        sdk.send("invoices", 0, "{\"id\":18}");
        assertThat(roundTrip("invoices", Invoice.class, sent), is(sent));
        assertThat(
                sdk.read("invoices", Serde.json(Invoice.class), 2).getLast().value(),
                is(new Invoice(18, List.of(), Map.of())));
    }

    public record OldLine(int price) {}

    public record OldBasket(String currency, List<OldLine> lines) {}

    public record Basket(String currency, List<Line> lines) {}

    @Test
    void oldAndNewClassesWorkSideBySideAfterAnAvroChange() {
        String basket = """
            {"type":"record","name":"Basket","fields":[{"name":"currency","type":"string"},{"name":"lines","type":["null",
              {"type":"array","items":{"type":"record","name":"Line","fields":[%s]}}]}]}""";
        typed("baskets", SchemaSpec.avro(basket.formatted("""
            {"name":"price","type":"int"}""")));
        client.admin().schemas().register("baskets-value", SchemaSpec.avro(basket.formatted("""
            {"name":"unitPrice","type":"int","aliases":["price"]},{"name":"currency","type":"string","default":"EUR"}""")));
        OldBasket old = new OldBasket("USD", List.of(new OldLine(1990)));
        assertThat(roundTrip("baskets", OldBasket.class, old), is(old));
        assertThat(
                sdk.read("baskets", Serde.json(Basket.class), 1).getFirst().value(),
                is(new Basket("USD", List.of(new Line(1990, "EUR")))));
        Basket current = new Basket("USD", List.of(new Line(5, "CHF")));
        assertThat(roundTrip("baskets", Basket.class, current), is(current));
        assertThat(
                sdk.read("baskets", Serde.json(OldBasket.class), 2).getLast().value(),
                is(new OldBasket("USD", List.of(new OldLine(5)))));
    }

    @Test
    void aRunningProducerKeepsItsRecordsAndTheirOrderWhenItsTopicBecomesTyped() {
        client.admin().topics().create("later", 1);
        try (Producer<String, Order> producer = client.producer(Serde.text(), ORDERS)) {
            producer.send("later", new Order(0, "tea")).join();
            client.admin().schemas().register("later-value", Objects.requireNonNull(SCHEMAS.get("avro")));
            client.admin().topics().updateConfigs("later", Map.of("schema.value", "full"));
            List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
            LongStream.range(1, 50).forEach(id -> sent.add(producer.send("later", new Order(id, "tea"))));
            CompletableFuture<RecordMetadata> unfit = producer.send("later", new Order(-1, null));
            LongStream.range(50, 100).forEach(id -> sent.add(producer.send("later", new Order(id, "tea"))));

            sent.forEach(CompletableFuture::join);
            assertThat(
                    assertThrows(CompletionException.class, unfit::join).getMessage(), containsString("does not fit"));
        }
        assertThat(
                sdk.read("later", ORDERS, 100).stream()
                        .map(record -> Objects.requireNonNull(record.value()).id())
                        .toList(),
                is(LongStream.range(0, 100).boxed().toList()));
    }

    @Test
    void aCallbackMayWaitForALaterRecord() {
        typed("chained", Objects.requireNonNull(SCHEMAS.get("avro")));
        try (Producer<String, Order> producer = client.producer(Serde.text(), ORDERS)) {
            CompletableFuture<RecordMetadata> last = producer.send("chained", new Order(0, null))
                    .exceptionally(
                            _ -> producer.send("chained", new Order(1, "tea")).join())
                    .thenCompose(_ -> producer.send("chained", new Order(2, "tea")))
                    .thenApply(_ -> {
                        CompletableFuture<RecordMetadata> third = producer.send("chained", new Order(3, "tea"));
                        producer.flush();
                        return third.join();
                    });
            assertThat(
                    last.orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                            .join()
                            .offset(),
                    is(2L));
        }
    }

    @Test
    void aNewKeyVersionMovesNoKey() {
        node.api().createTopic("stable", 64, Map.of("schema.key", "full"));
        Set<Integer> partitions = new HashSet<>();
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            for (int version = 1; version <= 3; version++) {
                client.admin()
                        .schemas()
                        .register("stable-key", SchemaSpec.avro("{\"type\":\"string\",\"note\":" + version + "}"));
                partitions.add(producer.send("stable", "ada", "a").join().partition());
            }
        }
        assertThat(partitions, hasSize(1));
    }

    @Test
    void aTypedKeyGoesToThePartitionThatRestChooses() {
        node.api().createTopic("keyed", 16, Map.of("schema.key", "full"));
        client.admin().schemas().register("keyed-key", SchemaSpec.avro("\"string\""));
        JsonNode posted = node.api()
                .post("/topics/keyed/records", "{\"records\":[{\"key\":\"17\",\"value\":\"a\"}]}")
                .orFail()
                .json();
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            assertThat(
                    producer.send("keyed", "17", "b").join().partition(),
                    is(posted.at("/results/0/partition").asInt()));
        }
        assertThat(
                sdk.read("keyed", Serde.text(), 2).stream()
                        .map(record -> record.key() + record.value())
                        .toList(),
                contains("17a", "17b"));
    }

    @Test
    void deadLettersAreDecodedWithTheSchemasOfTheirOrigin() {
        typed("origin", Objects.requireNonNull(SCHEMAS.get("avro")));
        client.admin().topics().create("origin-dead", 1);
        sdk.send("origin", 0, "{\"id\":1,\"item\":\"tea\"}");
        try (Listener _ = client.listener("origin", Serde.text(), ORDERS)
                .topics("origin")
                .maxAttempts(1)
                .deadLetterTopic("origin-dead")
                .start(_ -> {
                    throw new IOException("no stock");
                })) {
            assertThat(sdk.read("origin-dead", ORDERS, 1).getFirst().value(), is(new Order(1, "tea")));
        }
    }

    @Test
    void everyFormOfASchemaIdIsRead() {
        RegisteredSchema schema = typed("forms", SchemaSpec.avro("\"int\""));
        UUID guid = UUID.fromString(schema.guid());
        byte[] data = {14};
        try (Producer<String, byte[]> producer = client.producer(Serde.text(), Serde.bytes())) {
            for (byte[] id : List.of(
                    ByteBuffer.allocate(5).put((byte) 0).putInt(schema.id()).array(),
                    ByteBuffer.allocate(17)
                            .put((byte) 1)
                            .putLong(guid.getMostSignificantBits())
                            .putLong(guid.getLeastSignificantBits())
                            .array())) {
                producer.send(
                                "forms",
                                ByteBuffer.allocate(id.length + 1)
                                        .put(id)
                                        .put(data)
                                        .array())
                        .join();
                producer.send(new ProducerRecord<String, byte[]>("forms", null, data)
                                .with(new Header("__value_schema_id", id)))
                        .join();
            }
        }
        Serde<String> avro =
                SchemaSerde.avro(schema.id(), id -> Serde.of(_ -> data, bytes -> id + " " + Arrays.toString(bytes)));
        assertThat(
                sdk.read("forms", avro, 4).stream()
                        .map(record -> record.value() + record.headers())
                        .toList(),
                everyItem(is(schema.id() + " [14][]")));
        assertThat(
                sdk.read("forms", Serde.text(), 4).stream()
                        .map(record -> record.value() + record.headers())
                        .toList(),
                everyItem(is("7[]")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[]",
                "{'records':[]}",
                "{'records':[1]}",
                "{'records':[{'value':'1'}]}",
                "{'records':[{'keyText':'a','keyJson':'1'}]}",
                "{'records':[{'valueJson':1}]}",
                "{'records':[{"
            })
    void anInvalidConversionIsRejected(String body) {
        client.admin().topics().createIfAbsent("conversions", 1);
        for (String operation : List.of("encode", "decode")) {
            Rest.Answer answer = node.api().post("/topics/conversions/schemas/" + operation, body.replace('\'', '"'));
            assertThat(answer.text(), answer.status() / 100, is(4));
        }
    }

    @Test
    void aTypedDeadLetterTopicTakesAPlainRecord() {
        client.admin().topics().create("untyped", 1);
        sdk.send("untyped", 0, "{\"id\":1,\"item\":\"tea\"}");
        typed("typed-dead", Objects.requireNonNull(SCHEMAS.get("avro")));
        try (Listener _ = client.listener("untyped", Serde.text(), ORDERS)
                .topics("untyped")
                .maxAttempts(1)
                .deadLetterTopic("typed-dead")
                .start(_ -> {
                    throw new IllegalStateException("out of stock");
                })) {
            assertThat(sdk.read("typed-dead", ORDERS, 1).getFirst().value(), is(new Order(1, "tea")));
        }
    }

    @Test
    void protobufDoesNotTurnNullIntoAnEmptyText() {
        typed("nulls", Objects.requireNonNull(SCHEMAS.get("protobuf")));
        try (Producer<String, Order> producer = client.producer(Serde.text(), ORDERS)) {
            assertThat(
                    assertThrows(CompletionException.class, producer.send("nulls", new Order(1, null))::join)
                            .getMessage(),
                    containsString("Declare it as optional"));
        }
    }
}
