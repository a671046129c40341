package io.jofka.tests.tier;

import static io.jofka.tests.tier.TopicReader.DEADLINE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.kafka.RawConnection;
import io.jofka.tests.queues.Receiver;
import io.jofka.tests.tier.TopicReader.Way;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every reader, over records that are only in the store. All topics have the same transactions, and each test has its
 * own, so that nothing is cached. Partitions 0 and 1 have two remote leader epochs and a local one; partition 2 is local.
 */
class RemoteReadersIT {
    private static final String UNTIERED = "untiered";
    private static final List<String> TIERED = Stream.concat(
                    Stream.of(Way.values()).map(Way::name), Stream.of("outage", "offsets", "single", "backup"))
            .toList();
    private static final List<String> COMMITTED = new ArrayList<>();
    private static final long OLD_MS = 1_700_000_000_000L;
    private static final int PER_TRANSACTION = 6;
    /** After six transactions with their markers. */
    private static final long LOCAL_START = 6 * (PER_TRANSACTION + 1);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    private static long recentMs;

    @BeforeAll
    static void upload() throws IOException {
        scratch = Folders.temporary("remote-readers");
        node = TestNode.start(Receiver.allowed(NodeOptions.fresh("remote-readers"))
                .withProperty("jofka.tier.url", "file:" + Files.createDirectory(scratch.resolve("store")))
                .withProperty("jofka.tier.interval", "1s")
                .withProperty("jofka.log.retention-interval", "100ms")
                .withProperty("jofka.groups.partitions", "1"));
        node.api().createTopic(UNTIERED, 3, Map.of("retention.ms", "-1"));
        TIERED.forEach(topic -> node.api()
                .createTopic(
                        topic,
                        3,
                        Map.of("remote.storage.enable", "true", "retention.ms", "-1", "local.retention.ms", "1")));
        produce("a", 2, OLD_MS);
        restart();
        produce("b", 2, OLD_MS + 1_000);
        for (String topic : TIERED) {
            Await.until(
                    DEADLINE,
                    () -> "no local records in " + partition(topic, 0),
                    () -> Stream.of(0, 1)
                            .allMatch(p ->
                                    partition(topic, p).path("localStartOffset").asLong() == LOCAL_START));
            node.api()
                    .patch(
                            "/topics/" + topic + "/configs",
                            "{\"configs\":{\"local.retention.ms\":\"-2\",\"remote.log.copy.disable\":\"true\"}}")
                    .orFail();
        }
        restart();
        recentMs = System.currentTimeMillis();
        produce("c", 3, recentMs);
        COMMITTED.sort(null);
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(scratch);
    }

    private static void restart() {
        node.stop();
        node = node.again();
    }

    /** Three transactions, of which the second is aborted. A partition gets more than one block. */
    private static void produce(String round, int partitions, long timestampMs) {
        List<String> topics =
                Stream.concat(TIERED.stream(), Stream.of(UNTIERED)).toList();
        Map<String, Object> settings = Map.of("bootstrap.servers", node.kafka(), "transactional.id", "writer");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int transaction = 0; transaction < 3; transaction++) {
                producer.beginTransaction();
                List<String> keys = new ArrayList<>();
                for (int i = 0; i < partitions * PER_TRANSACTION; i++) {
                    keys.add(i % partitions + "-" + round + transaction + i / partitions);
                    for (String topic : topics) {
                        var _ = producer.send(new ProducerRecord<>(
                                topic,
                                i % partitions,
                                timestampMs + i,
                                keys.getLast(),
                                "x".repeat(round.equals("a") ? 25_000 : 10)));
                    }
                }
                producer.flush();
                if (transaction == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    COMMITTED.addAll(keys);
                }
            }
        }
        Await.until(
                DEADLINE,
                "the markers",
                () -> topics.stream()
                        .map(topic -> node.api()
                                .get("/topics/" + topic + "/partitions")
                                .orFail()
                                .json())
                        .allMatch(all -> all.findValues("lastStableOffset").equals(all.findValues("highWatermark"))));
    }

    private static JsonNode partition(String topic, int partition) {
        return node.api()
                .get("/topics/" + topic + "/partitions/" + partition)
                .orFail()
                .json();
    }

    private static CompletableFuture<Void> start(TopicReader reader) {
        return CompletableFuture.runAsync(reader::read, Thread.ofPlatform().daemon()::start)
                .orTimeout(DEADLINE.toSeconds() + 5, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @EnumSource
    void aReaderGetsExactlyTheCommittedRecords(Way way) {
        TopicReader reader = new TopicReader(node, way.name(), way, COMMITTED.size());
        start(reader).join();
        assertThat(reader.keys.stream().sorted().toList(), is(COMMITTED));
        assertThat(reader.problems, is(empty()));
    }

    @Test
    void anOutageStopsOnlyRemoteReadsAndNoReaderSkipsARecord() throws IOException {
        Map<Way, TopicReader> readers = new EnumMap<>(Way.class);
        Stream.of(Way.values())
                .forEach(way -> readers.put(way, new TopicReader(node, "outage", way, COMMITTED.size())));
        List<String> local =
                COMMITTED.stream().filter(key -> key.startsWith("2-")).toList();
        List<CompletableFuture<Void>> running;
        Files.move(scratch.resolve("store"), scratch.resolve("away"));
        try {
            running = readers.values().stream().map(RemoteReadersIT::start).toList();
            readers.forEach((way, reader) -> Await.until(DEADLINE, way + " reads the local partition", () -> {
                running.forEach(one -> one.getNow(null));
                return reader.keys.containsAll(local);
            }));
            assertAnswersWithoutStore();
        } finally {
            Files.move(scratch.resolve("away"), scratch.resolve("store"));
        }
        running.forEach(CompletableFuture::join);
        readers.forEach((way, reader) -> {
            assertThat(way.name(), reader.keys.stream().sorted().toList(), is(COMMITTED));
            assertThat(way.name(), reader.problems, everyItem(is("REMOTE_UNAVAILABLE")));
        });
    }

    private static void assertAnswersWithoutStore() {
        for (long time : List.of(-1L, -2L, recentMs)) {
            assertThat(
                    listOffset("outage", time).required("offset"),
                    is(listOffset(UNTIERED, time).required("offset")));
        }
        assertThat(
                listOffset("outage", OLD_MS).required("errorCode").shortValue(), is(Errors.KAFKA_STORAGE_ERROR.code()));
        assertThat(fetch("outage", 0, -1).required("errorCode").shortValue(), is(Errors.KAFKA_STORAGE_ERROR.code()));
        assertThat(fetch("outage", LOCAL_START, 1).path("highWatermark").asLong(), greaterThan(LOCAL_START));
        for (String path : List.of(
                "/partitions/0/records?offset=0",
                "/partitions/0/batches?offset=0",
                "/records?from=" + Instant.ofEpochMilli(OLD_MS))) {
            assertThat(path, node.api().get("/topics/outage" + path).problem(), is("remote-unavailable"));
        }
        assertThat(node.api().get("/topics/outage/records/latest?key=0-a00").problem(), is("search-incomplete"));
        assertThat(lag("outage").findValuesAsText("committedOffset"), hasItem("0"));
        assertThat(node.api().get("/events?typePrefix=tier.").text(), containsString("tier.read.failed"));
    }

    @Test
    void offsetsAndEpochsAreThoseOfAnUntieredTopic() {
        assertThat(
                "while it loads",
                fetch("offsets", 0, -1, 0).required("errorCode").asInt(),
                is(0));
        for (long time : List.of(0L, OLD_MS + 3, OLD_MS + 10, recentMs, Long.MAX_VALUE, -1L, -2L)) {
            assertThat("time " + time, listOffset("offsets", time), is(listOffset(UNTIERED, time)));
        }
        int current = partition("offsets", 0).required("leaderEpoch").asInt();
        assertThat(current, greaterThan(1));
        for (int epoch = 0; epoch <= current; epoch++) {
            assertThat(endOfEpoch("offsets", epoch), is(endOfEpoch(UNTIERED, epoch)));
            for (long offset : List.of(LOCAL_START / 2, LOCAL_START / 2 + 1, LOCAL_START, LOCAL_START + 1)) {
                assertThat(
                        fetch("offsets", offset, epoch).path("divergingEpoch"),
                        is(fetch(UNTIERED, offset, epoch).path("divergingEpoch")));
            }
        }
        assertThat(
                fetch("offsets", LOCAL_START, 0).at("/divergingEpoch/endOffset").asLong(), is(LOCAL_START / 2));
        assertThat(listOffset("offsets", -3).required("offset").asLong(), greaterThan(LOCAL_START));
        assertThat(
                Stream.of(-4, -5, -6)
                        .map(time ->
                                listOffset("offsets", time).required("offset").asLong())
                        .toList(),
                is(List.of(LOCAL_START, LOCAL_START - 1, LOCAL_START)));
        assertThat(partition("offsets", 0).required("remoteEndOffset").asLong(), is(LOCAL_START));
        assertThat(partition("offsets", 0).required("remoteBytes").asLong(), greaterThan(450_000L));
    }

    @Test
    void lagAndLatestLookAtRemoteRecords() {
        assertThat(lag("single").findValue("lagSeconds").asLong(), greaterThan((recentMs - OLD_MS) / 1_000 - 1));
        assertThat(
                node.api()
                        .get("/topics/single/records/latest?key=1-a23")
                        .orFail()
                        .json()
                        .required("offset")
                        .asInt(),
                is(17));
        assertThat(node.api().get("/topics/single/records/latest?key=1-a13").problem(), is("unknown-key"));
    }

    @Test
    void aBackupHasTheRemoteRecords() {
        assertThat(
                new Shell(node, scratch)
                        .run("jofka backup saved --topic backup")
                        .orFail(),
                containsString(" " + COMMITTED.size() + " records"));
    }

    private static JsonNode lag(String topic) {
        node.api()
                .patch("/groups/" + topic + "/offsets", "{\"to\":\"earliest\",\"topics\":[\"" + topic + "\"]}")
                .orFail();
        return node.api().get("/groups/" + topic + "/lag").orFail().json();
    }

    private static JsonNode listOffset(String topic, long time) {
        return call(
                ApiKeys.LIST_OFFSETS,
                "{replicaId: -1, topics: [{name: \"%s\", partitions: [{timestamp: %d}]}]}".formatted(topic, time));
    }

    private static JsonNode endOfEpoch(String topic, int epoch) {
        return call(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                "{topics: [{topic: \"%s\", partitions: [{leaderEpoch: %d}]}]}".formatted(topic, epoch));
    }

    private static JsonNode fetch(String topic, long offset, int lastEpoch) {
        return fetch(topic, offset, lastEpoch, 20_000);
    }

    private static JsonNode fetch(String topic, long offset, int lastEpoch, int waitMs) {
        try (RawConnection connection = new RawConnection(node.kafka())) {
            JsonNode id = connection
                    .call(ApiKeys.METADATA, "{topics: [{name: \"" + topic + "\"}]}")
                    .findValue("topicId");
            String position =
                    "{fetchOffset: %d, lastFetchedEpoch: %d, partitionMaxBytes: 1}".formatted(offset, lastEpoch);
            return call(
                    ApiKeys.FETCH,
                    "{maxWaitMs: %d, minBytes: 1, topics: [{topicId: %s, partitions: [%s]}]}"
                            .formatted(waitMs, id, position));
        }
    }

    /** Returns the answer for partition 0. */
    private static JsonNode call(ApiKeys api, String body) {
        try (RawConnection connection = new RawConnection(node.kafka())) {
            return connection.call(api, body).findValue("partitions").required(0);
        }
    }
}
