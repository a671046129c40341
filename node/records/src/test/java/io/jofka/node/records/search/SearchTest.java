package io.jofka.node.records.search;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.Partitioner;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.DataServer;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.Admission;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.TopicSchemas;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchTest {
    private static final String RECORDS = "/topics/t/records?";

    private final DataServer server = new DataServer(new TickingClock());
    private final Searcher client = new Searcher(List.of(server));
    private final Admission admission = server.platform.data().admission();

    @BeforeEach
    void createTopic() {
        server.topic("t", 2);
    }

    @AfterEach
    void everythingIsReleased() {
        try (server) {
            await(() ->
                    admission.searches().used() == 0 && admission.searchBytes().used() == 0);
        }
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat("in time", System.nanoTime() - deadline, lessThan(0L));
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static ByteBuffer batch(String key, String value, int count) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 0);
        for (int i = 0; i < count; i++) {
            batch.appendBytes(
                    1, key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8), List.of());
        }
        return batch.build(0, 0);
    }

    private void put(int partition, String key, String value, int count) {
        server.log.appendRaw(server.partition("t", partition), batch(key, value, count));
    }

    /** Stands in for a registry: every value that starts with a zero byte is decoded to the same JSON. */
    private void decodeWith(Supplier<String> json) {
        server.platform.data().registry().set(new TopicSchemas() {
            @Override
            public RecordDecoder decoder(Predicate<String> mayDescribe) {
                return (_, part, record, _, _, out) -> {
                    if (part == RecordPart.KEY
                            || Objects.requireNonNull(record.value()).get(0) != 0) {
                        return RecordDecoder.NO_SCHEMA;
                    }
                    out.ascii(json.get());
                    return 7;
                };
            }
        });
    }

    /** Lets each record take a millisecond on the node's clock. */
    private void slowDown() {
        decodeWith(() -> {
            server.clock.advance(Duration.ofMillis(1));
            return "{}";
        });
    }

    private static String cursor(JsonNode page) {
        return "cursor=" + page.path("cursor").asText();
    }

    @ParameterizedTest
    @ValueSource(strings = {"order=newest", "order=oldest", "to=latest"})
    void aRareMatchIsFoundOrThePageIsNotAtTheEnd(String order) {
        put(0, "k", "\0", 3_000);
        put(0, "k", "rare", 1);
        put(0, "k", "\0", 3_000);
        slowDown();
        JsonNode page = client.page(RECORDS + "valueContains=rare&" + order);
        assertThat(page.toString(), allOf(containsString("\"records\":[]"), containsString("\"atEnd\":false")));
        assertThat(
                page.at("/progress/scanned").asInt()
                        + page.at("/progress/remaining").asInt(),
                is(6_001));
        assertThat(
                Searcher.places(client.all(RECORDS + "valueContains=rare", "&" + cursor(page), false)
                        .records()),
                contains("0@3000"));
    }

    @Test
    void aWindowThatGrewInAGapShrinksInDenseRecords() {
        put(0, "k", "\0", 5_000);
        BatchBuilder sparse = new BatchBuilder(Compression.NONE, 0);
        sparse.appendBytes(1, null, null, List.of());
        sparse.skip(100_000_000);
        sparse.appendBytes(1, null, null, List.of());
        server.log.appendRaw(server.partition("t", 0), sparse.build(0, 0));
        slowDown();
        String path = RECORDS + "order=newest&valueContains=rare";
        assertThat(client.page(path).path("atEnd").asBoolean(), is(false));
        assertThat(client.all(path, "", false).scanned(), is(5_002L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"order=newest", "order=oldest", "to=latest"})
    void anUnavailablePartitionIsReportedAndSearchedLater(String order) {
        put(0, "k", "v", 1);
        put(1, "k", "v", 1);
        server.log.offline(server.partition("t", 1), true);
        JsonNode page = client.page(RECORDS + "keyEquals=k&" + order);
        String stream = server.get(RECORDS + "keyEquals=k&" + order, "Accept", "application/x-ndjson")
                .body();
        assertThat(
                List.of(page.toString(), stream),
                everyItem(
                        allOf(containsString("\"atEnd\":false"), containsString("\"unavailable\":[{\"partition\":1"))));
        server.log.offline(server.partition("t", 1), false);
        assertThat(
                Searcher.places(client.all(RECORDS + "keyEquals=k", "&" + cursor(page), false)
                        .records()),
                contains("1@0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"order=newest", "to=latest"})
    void theCursorKeepsTheEndAndReportsWhatWasDeleted(String order) {
        put(0, "k", "v", 10);
        String next = RECORDS + cursor(client.page(RECORDS + "maxRecords=1&" + order));
        server.log.forgetHighWatermark(server.partition("t", 0));
        assertThat(client.page(next).path("atEnd").asBoolean(), is(false));
        server.post("/topics/t/partitions/0/records", "{\"records\":[{\"value\":1}]}");
        var _ = server.log.deleteRecords(server.partition("t", 0), 8);
        JsonNode page = client.page(next);
        assertThat(
                Searcher.places(page.path("records")),
                is(order.equals("to=latest") ? List.of("0@8", "0@9") : List.of("0@8")));
        assertThat(page.at("/lagged/0/toOffset").asInt(), is(8));
        assertThat(page.path("atEnd").asBoolean(), is(true));
        assertThat(server.get(next + "&to=2026-01-01").body(), containsString("differs from that of the cursor"));
    }

    @Test
    void everythingAfterLostRecordsIsFoundBackwards() {
        put(0, "before", "v", 100);
        put(0, "lost", "v", 100);
        put(0, "after", "v", 1);
        put(0, "k", "v", 100);
        server.log.lose(server.partition("t", 0), 199);
        JsonNode page = client.page(RECORDS + "order=newest");
        assertThat(page.path("records").size(), is(101));
        assertThat(page.path("atEnd").asBoolean(), is(false));
        assertThat(page.at("/unavailable/0/problem/code").asText(), is("RECORDS_LOST"));
        assertThat(client.latest("t", "key=after"), is("0@200"));
        assertThat(client.latest("t", "key=before"), is("RECORDS_LOST"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"order=newest", "keyEquals=k", "to=latest"})
    void aGapAtTheEndIsSkippedButNotTheBatchThatANewLeaderWithholds(String query) {
        TopicPartition partition = server.partition("t", 0);
        put(0, "k", "v", 1);
        put(0, "k", "v", 50);
        put(0, "k", "v", 1);
        server.log.compact(partition, 1);
        server.log.serveOnlyBelow(partition, 51);
        assertThat(client.page(RECORDS + query).path("atEnd").asBoolean(), is(false));
        server.log.serveOnlyBelow(partition, Long.MAX_VALUE);
        server.log.compact(partition, 51);
        assertThat(Searcher.places(client.all(RECORDS + query, "", true).records()), contains("0@0"));
    }

    @Test
    void aSearchIsRejectedWhileOthersHoldAllMemory() {
        put(0, "k", "v", 1);
        AdmissionLimit memory = admission.searchBytes();
        memory.acquire(memory.limit());
        int status = server.get(RECORDS + "order=newest").statusCode();
        memory.release(memory.limit());
        assertThat(status, is(429));
    }

    @Test
    void aLookupNeverSkipsWhatItCannotRead() {
        put(1, "other", "v", 1);
        put(0, "k", "old", 1);
        server.log.offline(server.partition("t", 1), true);
        JsonNode problem = Searcher.json(
                server.get("/topics/t/records/latest?key=k&partition=all").body());
        assertThat(problem.path("code").asText(), is("SEARCH_INCOMPLETE"));
        server.log.offline(server.partition("t", 1), false);

        assertThat(client.latest("t", "key=k&partition=all&" + cursor(problem)), is("0@0"));
        assertThat(client.latest("t", "key=other&partition=all&" + cursor(problem)), is("INVALID_PARAMETER"));
        server.log.appendRaw(server.partition("t", 0), batch("k", "new", 1).put(BatchFields.HEADER_SIZE, (byte) 120));
        assertThat(client.latest("t", "key=k"), is("RECORDS_LOST"));
        assertThat(
                client.page(RECORDS + "order=newest&keyEquals=k")
                        .at("/records/0")
                        .has("unreadable"),
                is(true));
        assertThat(server.get(RECORDS + "valueContains=absent").body(), containsString("unreadable"));
    }

    @Test
    void aKeyIsFoundThoughItsRecordIsReplacedDuringTheLookup() {
        put(0, "k", "old", 1);
        TopicPartition partition = server.partition("t", 0);
        server.log.offline(partition, true);
        JsonNode problem = Searcher.json(
                server.get("/topics/t/records/latest?key=k&partition=0").body());
        put(0, "k", "new", 1);
        var _ = server.log.deleteRecords(partition, 1);
        server.log.offline(partition, false);
        assertThat(client.latest("t", "key=k&partition=0&" + cursor(problem)), is("0@1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"format=auto", "keyEquals=k", "order=newest", "valueContains=x&to=latest"})
    void aRecordWhoseSchemaCannotBeLookedUpIsNeitherSkippedNorRepeated(String query) {
        server.topic("t", 1);
        put(0, "k", "\0", 5);
        for (String type : List.of("application/json", "application/x-ndjson")) {
            failOnceAtDecoding(query.contains("Contains") ? 8 : 3);
            List<JsonNode> lines = server.get(RECORDS + query, "Accept", type)
                    .body()
                    .lines()
                    .map(Searcher::json)
                    .toList();
            List<String> offsets = new ArrayList<>();
            lines.forEach(line -> offsets.addAll(line.findValuesAsText("offset")));
            offsets.addAll(
                    client.page(RECORDS + query + "&" + cursor(lines.getLast())).findValuesAsText("offset"));
            assertThat(type, offsets.stream().sorted().toList(), is(List.of("0", "1", "2", "3", "4")));
        }
    }

    @Test
    void aTailRetriesARecordWhoseSchemaCannotBeLookedUp() {
        put(0, "k", "\0", 3);
        failOnceAtDecoding(2);
        List<String> events = server.get(RECORDS + "to=latest", "Accept", "text/event-stream")
                .body()
                .lines()
                .filter(line -> line.startsWith("data: ") && line.contains("timestampMs"))
                .map(line -> Searcher.json(line.substring("data: ".length()))
                        .path("offset")
                        .asText())
                .toList();
        assertThat(events, is(List.of("0", "1", "2")));
    }

    private void failOnceAtDecoding(int number) {
        AtomicInteger decoded = new AtomicInteger();
        decodeWith(() -> {
            if (decoded.incrementAndGet() == number) {
                throw new ProblemException(Fault.METADATA_BEHIND, "No controller answers.");
            }
            return "{\"x\":1}";
        });
    }

    @Test
    void theNewestRecordWinsWhicheverPartitionerItsProducerHas() {
        server.topic("t", 12);
        // librdkafka chooses partition 2.
        int java = Partitioner.forKey("123456789".getBytes(StandardCharsets.UTF_8), 12);
        for (int i = 0; i < 4; i++) {
            int partition = i % 2 == 0 ? java : 2;
            BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
            batch.appendBytes(1_000 + i, "123456789".getBytes(StandardCharsets.UTF_8), new byte[] {'v'}, List.of());
            server.log.appendRaw(server.partition("t", partition), batch.build(0, -1));
            assertThat(client.latest("t", "key=123456789"), is(partition + "@" + i / 2));
        }
    }

    @Test
    void aKeyIsFoundAmongRecordsOfAnySize() {
        List<Integer> sizes = List.of(1, 63, 64, 8_191, 8_192);
        for (int size : sizes) {
            BatchBuilder batch = new BatchBuilder(size % 2 == 0 ? Compression.NONE : Compression.GZIP, -1);
            batch.appendBytes(1, null, new byte[size], List.of());
            batch.appendBytes(1 + size, new byte[size], null, List.of());
            batch.appendBytes(
                    1L << 40, "k".repeat(size % 100).getBytes(StandardCharsets.UTF_8), new byte[size], List.of());
            server.log.appendRaw(server.partition("t", 0), batch.build(0, -1));
        }
        for (int i = 0; i < sizes.size(); i++) {
            assertThat(client.latest("t", "key=" + "k".repeat(sizes.get(i) % 100)), is("0@" + (3 * i + 2)));
        }
        assertThat(client.latest("t", "key=kk"), is("UNKNOWN_KEY"));
    }

    @Test
    void aKeyIsFoundWhereverItsProducerPutIt() {
        server.topic("t", 12);
        for (int partition = 0; partition < 12; partition++) {
            put(partition, "k" + partition, "v", 1);
            assertThat(client.latest("t", "key=k" + partition), is(partition + "@0"));
        }
        // The CRC-32 of this text is 0xCBF43926, so librdkafka chooses partition 2.
        put(2, "123456789", "v", 1);
        put(3, "123456789", "v", 1);
        assertThat(client.latest("t", "keyBase64=MTIzNDU2Nzg5"), is("2@1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json", "application/x-ndjson", "text/event-stream"})
    void aSearchThatFindsNothingEndsWhenItsCallerLeaves(String type) throws IOException {
        put(0, "k", "\0", 50_000);
        AtomicInteger decoded = new AtomicInteger();
        CompletableFuture<String> left = new CompletableFuture<>();
        decodeWith(() -> {
            decoded.incrementAndGet();
            server.clock.advance(Duration.ofMillis(1));
            return left.join();
        });
        try (Socket _ = server.connect(
                "GET /api/v1" + RECORDS + "to=latest&timeoutMs=60000&valueContains=x HTTP/1.1", "Accept: " + type)) {
            await(() -> decoded.get() > 0);
        }
        left.complete("{}");
        await(() -> admission.searches().used() == 0);
        assertThat(decoded.get(), lessThan(50_000));
    }

    @Test
    void aStreamReportsProgressWithACursorThatContinuesIt() {
        put(0, "k", "\0", 3_000);
        put(0, "k", "rare", 1);
        slowDown();
        JsonNode event =
                Searcher.json(server.get(RECORDS + "valueContains=rare&progress=true", "Accept", "application/x-ndjson")
                        .body()
                        .lines()
                        .findFirst()
                        .orElseThrow());
        Searcher.Found rest = client.all(
                RECORDS + "valueContains=rare",
                "&cursor=" + event.path("resumeCursor").asText(),
                true);
        assertThat(event.at("/progress/scanned").asLong() + rest.scanned(), is(3_001L));
        assertThat(Searcher.places(rest.records()), contains("0@3000"));
        assertThat(
                server.get(RECORDS + "valueContains=rare&to=latest", "Accept", "text/event-stream")
                        .body(),
                allOf(
                        containsString("\"value\":\"rare\""),
                        containsString("event: progress\ndata: {\"progress\":{\"scanned\":3001,\"remaining\":0")));
    }

    @Test
    void tooManySearchesAreRejectedWhileTailsAndPlainReadsGoOn() throws IOException {
        admission.searches().acquire(64);
        try (Socket tail = server.connect(
                        "GET /api/v1" + RECORDS + "from=earliest&keyEquals=k HTTP/1.1", "Accept: text/event-stream");
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(tail.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(server.get(RECORDS + "keyEquals=k").statusCode(), is(429));
            assertThat(client.latest("t", "key=k"), is("TOO_MANY_REQUESTS"));
            assertThat(server.get(RECORDS + "keyEquals=k&waitMs=1").statusCode(), is(200));
            assertThat(server.get(RECORDS + "order=oldest").statusCode(), is(200));
            put(0, "other", "skipped", 1);
            put(0, "k", "live", 1);
            assertThat(
                    in.lines()
                            .filter(line -> line.startsWith("data:"))
                            .findFirst()
                            .orElseThrow(),
                    containsString("live"));
            await(() -> admission.searchBytes().used() == 0);
        } finally {
            admission.searches().release(64);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"order=oldest", "order=newest", "valueContains=xx"})
    void decodedBytesLimitAPage(String query) {
        put(0, "k", "\0", 100);
        decodeWith(() -> "\"" + "x".repeat(998) + "\"");
        assertThat(
                client.page(RECORDS + "maxBytes=5000&" + query).path("records").size(), is(5));
        assertThat(client.all(RECORDS + "maxBytes=5000&" + query, "", false).records(), hasSize(100));
        assertThat(
                client.page(RECORDS + "maxValueBytes=3&" + query)
                        .at("/records/0")
                        .toString(),
                containsString(
                        "\"value\":\"\\\"xx\",\"valueTruncated\":true,\"valueSizeBytes\":1000,\"valueSchemaId\":7"));
    }

    @Test
    void whatCannotBeDecodedIsReturnedAsBase64AndCountsAsFailed() {
        put(0, "k", "\0a", 1);
        decodeWith(() -> {
            throw new InvalidValue("/a", "It ends early.");
        });
        assertThat(
                server.get(RECORDS + "valueContains=a").body(),
                containsString("\"valueBase64\":\"AGE=\",\"valueError\":\"/a: It ends early.\""));
        assertThat(
                client.page(RECORDS + "valueContains=b")
                        .at("/progress/firstFailure")
                        .asText(),
                is("Partition 0, offset 0: The value cannot be decoded. /a: It ends early."));
    }

    @Test
    void invalidParametersAreNamed() {
        Map.of(
                        "?to=soon",
                        "to",
                        "?order=random",
                        "order",
                        "?timeoutMs=0",
                        "timeoutMs",
                        "?where=1%3D",
                        "where",
                        "?progress=1",
                        "progress",
                        "/latest",
                        "key",
                        "/latest?keyBase64=*",
                        "keyBase64",
                        "/latest?key=k&partition=2",
                        "partition",
                        "/latest?key=k&cursor=x",
                        "cursor")
                .forEach((query, name) -> assertThat(
                        server.get("/topics/t/records" + query).body(),
                        containsString("\"pointer\":\"?" + name + "\"")));
        assertThat(
                server.get(RECORDS + "order=newest", "Accept", "text/event-stream")
                        .statusCode(),
                is(400));
    }
}
