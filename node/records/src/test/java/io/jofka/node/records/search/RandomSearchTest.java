package io.jofka.node.records.search;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.sim.Seeds;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.DataServer;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Compares searches with a plain read that the test filters, on logs with transactions, gaps and a deleted start. */
class RandomSearchTest {
    private static final int KEYS = 40;
    private static final int MAX_TIME = 3_000;
    private static final int MAX_GAP = 100_000;

    private record Filter(String query, Predicate<JsonNode> accepts) {}

    @Test
    void searchesReturnWhatAPlainReadDoes() {
        try (DataServer one = new DataServer(new TickingClock());
                DataServer two = new DataServer(one)) {
            Seeds.of(5).forEach(seed -> new Run(seed, new Searcher(List.of(one, two))).check());
        }
    }

    private static final class Run {
        private final Random random;
        private final Searcher client;
        private final DataServer server;
        private final String topic;
        private final int partitions;
        private final boolean isOrdered;
        private int count;

        Run(long seed, Searcher client) {
            this.random = new Random(seed);
            this.client = client;
            this.server = client.nodes().getFirst();
            this.topic = "t" + seed;
            this.partitions = 1 + random.nextInt(5);
            this.isOrdered = random.nextBoolean();
        }

        void check() {
            write();
            for (String isolation : List.of("readUncommitted", "readCommitted")) {
                List<JsonNode> all = client
                        .all("/topics/" + topic + "/records?maxRecords=10000&isolation=" + isolation, "", true)
                        .records()
                        .stream()
                        .sorted(Comparator.comparingInt(
                                record -> record.path("partition").asInt()))
                        .toList();
                readLast(all, isolation);
                for (int i = 0; i < 6; i++) {
                    search(all, isolation);
                    if (isolation.equals("readCommitted")) {
                        lookUp(all);
                    }
                }
            }
        }

        private void readLast(List<JsonNode> all, String isolation) {
            List<String> places = Searcher.places(all.stream()
                    .filter(record -> record.path("partition").asInt() == 0)
                    .toList());
            for (int last : List.of(1, 2, 17, 100, 5_000)) {
                JsonNode page = client.page("/topics/" + topic + "/partitions/0/records?maxRecords=1&isolation="
                        + isolation + "&offset=-" + last);
                assertThat(
                        page.path("records").findValuesAsText("offset").stream()
                                .map(offset -> "0@" + offset)
                                .toList(),
                        is(places.stream()
                                .skip(Math.max(0, places.size() - last))
                                .limit(1)
                                .toList()));
            }
        }

        private void write() {
            server.topic(topic, partitions);
            Map<List<Integer>, Long> open = new LinkedHashMap<>();
            while (count < MAX_TIME / 2) {
                List<Integer> writer = List.of(random.nextInt(partitions), random.nextInt(3));
                long base = server.log.appendRaw(server.partition(topic, writer.getFirst()), batch(writer.getLast()));
                if (writer.getLast() > 0) {
                    long first = open.computeIfAbsent(writer, _ -> base);
                    if (random.nextInt(3) == 0) {
                        end(writer, first);
                        open.remove(writer);
                    }
                }
            }
            open.forEach(this::end);
            TopicPartition first = server.partition(topic, 0);
            long end = server.log.appendRaw(first, batch(0));
            var _ = server.log.deleteRecords(first, Math.min(end, random.nextInt(50)));
        }

        private void end(List<Integer> writer, long first) {
            TopicPartition partition = server.partition(topic, writer.getFirst());
            boolean aborts = random.nextBoolean();
            long marker = server.log.appendRaw(
                    partition,
                    new ControlRecord(aborts ? ControlRecord.Outcome.ABORT : ControlRecord.Outcome.COMMIT, 0)
                            .toBatch(0, 0, writer.getLast(), (short) 0, random.nextInt(MAX_TIME)));
            if (aborts) {
                server.log.aborted(partition, new AbortedTransaction(writer.getLast(), first, marker, marker + 1));
            }
        }

        private ByteBuffer batch(int producer) {
            BatchBuilder batch = new BatchBuilder(random.nextInt(4) == 0 ? Compression.GZIP : Compression.NONE, 1);
            if (producer > 0) {
                batch.producer(producer, (short) 0, 0).transactional();
            }
            for (int left = 1 + random.nextInt(random.nextInt(10) == 0 ? 200 : 8); left > 0; left--) {
                String padding = "x".repeat(random.nextInt(random.nextInt(500) == 0 ? 900_000 : 20));
                String value = "{\"" + (random.nextInt(20) == 0 ? "m" : "n") + "\":" + random.nextInt(200) + ",\"s\":\""
                        + padding + "\"}";
                count++;
                batch.appendBytes(
                        isOrdered ? 2L * count : count * 1_237L % MAX_TIME,
                        utf8("k" + random.nextInt(KEYS)),
                        random.nextInt(8) == 0 ? null : utf8(value),
                        random.nextBoolean()
                                ? List.of()
                                : List.of(new RecordHeader("h", ByteBuffer.wrap(utf8("v" + random.nextInt(9))))));
                if (random.nextInt(30) == 0) {
                    batch.skip(1 + random.nextInt(random.nextBoolean() ? MAX_GAP : 5));
                }
            }
            return batch.build(0, 0);
        }

        private Filter filter() {
            int n = random.nextInt(KEYS);
            String text = List.of("" + n, "k" + n, ":" + n + ",\"s\":\"xx", "\"\"}", "{\"m")
                    .get(random.nextInt(5));
            return switch (random.nextInt(6)) {
                case 0 -> new Filter("", _ -> true);
                case 1 ->
                    new Filter(
                            "&keyEquals=k" + n,
                            record -> record.path("key").asText().equals("k" + n));
                case 2 ->
                    new Filter(
                            "&headerEquals=h:v" + n % 9,
                            record -> record.at("/headers/0/value").asText().equals("v" + n % 9));
                case 3 ->
                    new Filter(
                            "&jsonPointer=/n&equals=" + n,
                            record -> record.at("/value/n").asInt(-1) == n);
                case 4 ->
                    new Filter(
                            "&where=" + Searcher.encoded("value != null && value.n < " + n),
                            record -> record.at("/value/n").asInt(n) < n);
                default ->
                    new Filter(
                            "&valueContains=" + Searcher.encoded(text),
                            record -> record.path("value").toString().contains(text));
            };
        }

        private void search(List<JsonNode> all, String isolation) {
            Filter filter = filter();
            boolean newest = random.nextBoolean();
            int only = random.nextInt(4) == 0 ? random.nextInt(partitions) : -1;
            boolean isBounded = random.nextBoolean();
            int from = isBounded && only < 0 ? random.nextInt(MAX_TIME / 2) : 0;
            int to = isBounded ? from + random.nextInt(MAX_TIME) : Integer.MAX_VALUE;
            List<JsonNode> range = all.stream()
                    .filter(record -> only < 0
                            ? time(record) >= from && time(record) <= to
                            : record.path("partition").asInt() == only
                                    && record.path("offset").asLong() <= to)
                    .toList();
            List<JsonNode> expected = range.stream().filter(filter.accepts()).toList();
            String limits = (isBounded ? "&to=" + (only < 0 ? millis(to) : Integer.toString(to)) : "")
                    + (newest ? "&order=newest" : "");
            String path = "/topics/" + topic + (only < 0 ? "" : "/partitions/" + only)
                    + "/records?maxValueBytes=50&isolation=" + isolation + filter.query() + "&maxRecords="
                    + (1 + expected.size() / (1 + random.nextInt(12))) + "&maxBytes=" + (1_000 << random.nextInt(14))
                    + "&timeoutMs=" + (random.nextBoolean() ? 1 : 60_000);
            Searcher.Found found = only < 0
                    ? client.all(path, limits + "&from=" + millis(from), random.nextBoolean())
                    : client.all(path + limits, "", false);
            String what = path + limits + "&from=" + from;
            List<JsonNode> oldestFirst =
                    new ArrayList<>(newest ? found.records().reversed() : found.records());
            if (newest && isOrdered) {
                List<Long> times = oldestFirst.stream().map(Run::time).toList();
                assertThat(what, times, is(times.stream().sorted().toList()));
            }
            oldestFirst.sort(
                    Comparator.comparingInt(record -> record.path("partition").asInt()));
            assertThat(what, Searcher.places(oldestFirst), is(Searcher.places(expected)));
            assertThat(
                    what,
                    found.failed(),
                    is(range.stream()
                            .filter(record -> filter.query().matches("&(where|jsonPointer).*")
                                    && record.path("value").has("m"))
                            .count()));
            if (!isBounded) {
                assertThat(what, found.scanned(), is((long) range.size()));
            }
        }

        private void lookUp(List<JsonNode> all) {
            String key = "k" + random.nextInt(KEYS + 5);
            Map<Integer, JsonNode> last = new HashMap<>();
            all.stream()
                    .filter(record -> record.path("key").asText().equals(key))
                    .forEach(record -> last.put(record.path("partition").asInt(), record));
            int only = random.nextInt(partitions);
            String query = "timeoutMs=1&key=" + key + "&partition=";
            assertThat(key, client.latest(topic, query + only), is(response(Optional.ofNullable(last.get(only)))));
            assertThat(
                    key,
                    client.latest(topic, query + "all"),
                    is(response(last.values().stream().max(Comparator.comparingLong(Run::time)))));
        }

        private static String response(Optional<JsonNode> newest) {
            return newest.map(record -> record.path("value").isNull()
                            ? "KEY_DELETED"
                            : Searcher.places(List.of(record)).getFirst())
                    .orElse("UNKNOWN_KEY");
        }

        /** As a number, so early a time is rejected. */
        private static String millis(int time) {
            return Instant.ofEpochMilli(time).toString();
        }

        private static long time(JsonNode record) {
            return record.path("timestampMs").asLong();
        }

        private static byte[] utf8(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }
}
