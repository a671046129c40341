package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.DEADLINE;
import static io.jofka.tests.schemas.TypedTopic.PROTO;
import static io.jofka.tests.schemas.TypedTopic.assertRejected;
import static io.jofka.tests.schemas.TypedTopic.framed;
import static io.jofka.tests.schemas.TypedTopic.hex;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.producer;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the leader of a typed topic accepts from clients that build their own batches. */
class TypedGateIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start("typed-gate");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TypedTopic topic(String name, String configs) {
        return TypedTopic.create(node.api(), name, 1, configs);
    }

    /** The offset, or why the record was rejected. */
    private static String outcome(Future<RecordMetadata> sent) {
        try {
            return "offset " + sent.get().offset();
        } catch (ExecutionException rejected) {
            return String.valueOf(rejected.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ProducerRecord<byte[], byte[]> withHeader(TypedTopic topic, byte[] id, byte[] value) {
        ProducerRecord<byte[], byte[]> record = topic.record(value);
        record.headers().add("other", null).add("__value_schema_id", id);
        return record;
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aBatchIsRejectedWithAReasonForEachRecordAndItsProducerGoesOn(String codec) {
        TypedTopic topic = topic("full-" + codec, "'schema.value':'full'");
        int id = topic.register("-value", order(",{'name':'s','type':'string'}"));
        try (var producer = producer(node.kafka(), Map.of("compression.type", codec, "linger.ms", 60_000))) {
            var _ = producer.send(topic.record(framed(id, "0200")));
            producer.flush();
            var batch = Stream.of(
                            framed(id, "0400"),
                            framed(id, "0402ff"),
                            framed(id, "040000"),
                            hex("7b7d"),
                            framed(9999, ""))
                    .map(value -> producer.send(topic.record(value)))
                    .toList();
            producer.flush();
            assertThat(
                    batch.stream().map(TypedGateIT::outcome).toList(),
                    contains(List.of(
                            containsString("part of a batch"),
                            containsString("InvalidRecordException: Invalid value at /s"),
                            containsString("InvalidRecordException: Invalid value"),
                            containsString("has no schema id"),
                            containsString("Schema 9999 does not exist"))));
            var _ = producer.send(topic.record(framed(id, "060278")));
        }
        assertThat(topic.column("value"), contains("{'n':1,'s':''}", "{'n':3,'s':'x'}"));
    }

    @Test
    void batchesInFlightBehindARejectedOneAreStoredOnceAndInOrder() {
        TypedTopic topic = topic("pipelined", "'schema.value':'id'");
        int id = topic.register("-value", "'int'");
        try (var producer = producer(node.kafka(), Map.of("batch.size", 0, "delivery.timeout.ms", 40_000))) {
            for (int i = 0; i < 20; i++) {
                var _ = producer.send(topic.record(framed(i % 10 == 0 ? 9999 : id, "%02x".formatted(2 * i))));
            }
        }
        assertThat(
                topic.column("value"),
                is(IntStream.range(0, 20)
                        .filter(i -> i % 10 > 0)
                        .mapToObj(Integer::toString)
                        .toList()));
        assertThat(
                topic.get("/events?limit=1000")
                        .path("items")
                        .valueStream()
                        .map(JsonNode::toString)
                        .filter(event -> event.contains("records.rejected") && event.contains("pipelined"))
                        .toList(),
                contains(containsString("Schema 9999")));
        assertThat(
                node.api().get("//metrics").text(),
                matchesPattern("(?s).*\njofka_schema_rejected_records_total\\S* [1-9].*"));
    }

    @Test
    void anIdMustNameALiveVersionInAnyOfItsFormsAndTheHeaderWins() {
        TypedTopic topic = topic("ids", "'schema.value':'id','schema.key':'id'");
        JsonNode version = topic.register("ids-value", "AVRO", order(""));
        int id = version.path("id").asInt();
        String guid = "01" + version.path("guid").asText();
        int keyId = topic.register("-key", "'long'");
        try (var producer = producer(node.kafka(), Map.of())) {
            Function<ProducerRecord<byte[], byte[]>, String> send = record -> outcome(producer.send(record));
            assertThat(send.apply(topic.record(hex(guid + "02"))), is("offset 0"));
            assertThat(send.apply(withHeader(topic, hex(guid), hex("04"))), is("offset 1"));
            assertThat(send.apply(withHeader(topic, framed(id, ""), hex("06"))), is("offset 2"));
            assertThat(send.apply(new ProducerRecord<>("ids", framed(keyId, "02"), null)), is("offset 3"));
            assertThat("id does not decode", send.apply(topic.record(framed(id, "ff"))), is("offset 4"));
            assertThat(
                    send.apply(withHeader(topic, framed(keyId, ""), framed(id, "02"))),
                    containsString("not a version of subject 'ids-value'"));
            assertThat(
                    send.apply(withHeader(topic, hex("0102"), framed(id, "02"))), containsString("__value_schema_id"));
            assertThat(send.apply(new ProducerRecord<>("ids", framed(id, "02"), null)), containsString("Invalid key"));
            assertThat(send.apply(topic.record(new byte[0])), containsString("no schema id"));
            topic.deleteSubject("-value");
            assertThat(send.apply(topic.record(framed(id, "02"))), containsString("was deleted"));
        }
        assertThat(topic.column("value"), contains("{'n':1}", "{'n':2}", "{'n':3}", "null", ""));
        assertThat(topic.read("").get(4).path("valueError").asText(), not(is("")));
    }

    @Test
    void protobufNamesItsMessageAfterTheIdOrNotAtAll() {
        TypedTopic topic = topic("proto", "'schema.value':'full'");
        int id = topic.register("proto-value", "PROTOBUF", PROTO).path("id").asInt();
        try (var producer = producer(node.kafka(), Map.of())) {
            assertThat(outcome(producer.send(topic.record(framed(id, "0a0178")))), is("offset 0"));
            assertThat(outcome(producer.send(withHeader(topic, framed(id, "0202"), hex("0807")))), is("offset 1"));
            assertThat(outcome(producer.send(withHeader(topic, framed(id, ""), hex("")))), is("offset 2"));
            assertThat(
                    "negative position",
                    outcome(producer.send(topic.record(framed(id, "0201-0807")))),
                    containsString("Invalid value"));
            assertThat(
                    "wrong wire type",
                    outcome(producer.send(topic.record(framed(id, "00-0807")))),
                    containsString("Invalid value"));
        }
        assertThat(topic.column("value"), contains("{'s':'x'}", "{'n':7}", "{'s':''}"));
        assertThat(topic.column("valueMessage"), contains("", "'shop.B'", ""));
    }

    @ParameterizedTest
    @CsvSource({"record,''", "topic-record,topic-record-"})
    void subjectsCanBeNamedAfterRecords(String strategy, String prefix) {
        TypedTopic topic = topic(strategy, "'schema.value':'id','schema.subjects':'" + strategy + "'");
        int avro = topic.register(prefix + "shop.Order", "AVRO", order(""))
                .path("id")
                .asInt();
        int proto =
                topic.register(prefix + "shop.B", "PROTOBUF", PROTO).path("id").asInt();
        int unnamed = topic.register("-value", "'int'");
        try (var producer = producer(node.kafka(), Map.of())) {
            assertThat(outcome(producer.send(topic.record(framed(avro, "02")))), is("offset 0"));
            assertThat(outcome(producer.send(topic.record(framed(proto, "0202-0802")))), is("offset 1"));
            assertThat(
                    outcome(producer.send(topic.record(framed(proto, "00")))),
                    containsString("'" + prefix + "shop.A'"));
            assertThat(outcome(producer.send(topic.record(framed(unnamed, "02")))), containsString("Invalid value"));
        }
        assertRejected(topic.produce("{'value':{'n':3}}"), "/records/0/value");
        topic.produce("{'value':{'n':3},'valueMessage':'shop.Order'}", "{'value':{'n':4},'valueMessage':'shop.B'}")
                .orFail();
        assertThat(topic.column("value"), contains("{'n':1}", "{'n':2}", "{'n':3}", "{'n':4}"));
    }

    @Test
    void aTransactionWithARejectedRecordCanOnlyBeAborted() {
        TypedTopic topic = topic("atomic", "'schema.value':'full'");
        int id = topic.register("-value", "'int'");
        try (var producer = producer(node.kafka(), Map.of("transactional.id", "typed"))) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThat(outcome(producer.send(topic.record(framed(id, "02")))), is("offset 0"));
            assertThat(outcome(producer.send(topic.record(framed(id, "")))), containsString("Invalid value"));
            assertThrows(KafkaException.class, producer::commitTransaction);
            producer.abortTransaction();
            producer.beginTransaction();
            var _ = producer.send(topic.record(framed(id, "04")));
            producer.commitTransaction();
        }
        Await.until(DEADLINE, "the commit", () -> topic.column("value").equals(List.of("2")));
    }

    @Test
    void theReasonsForALargeBatchAreLimited() {
        TypedTopic topic = topic("large", "'schema.value':'id'");
        Rest.Answer answer = topic.postBatch("", new BatchBuilder(Compression.NONE, -1), hex("31"), 5_000);
        assertThat(answer.problem(), is("invalid-record"));
        assertThat(answer.json().path("errors").size(), is(100));
    }

    @Test
    void theRetryOfAStoredBatchIsADuplicateAfterTheTopicBecameTypedOrItsVersionWasDeleted() {
        TypedTopic topic = topic("retried", "");
        int id = topic.register("-value", "'int'");
        long producer = node.api()
                .post("/producers", "")
                .orFail()
                .json()
                .required("producerId")
                .asLong();
        BiFunction<Integer, byte[], Rest.Answer> send = (sequence, value) -> topic.postBatch(
                "", new BatchBuilder(Compression.NONE, -1).producer(producer, (short) 0, sequence), value, 1);
        send.apply(0, hex("31")).orFail();
        topic.configure("schema.value", "full");
        send.apply(1, framed(id, "02")).orFail();
        topic.deleteSubject("-value");
        assertThat(send.apply(0, hex("31")).text(), containsString("\"duplicate\":true"));
        assertThat(send.apply(1, framed(id, "02")).text(), containsString("\"duplicate\":true"));
        assertRejected(send.apply(2, framed(id, "02")), "/records/0");
        assertThat(topic.read("").size(), is(2));
    }
}
