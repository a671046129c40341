package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches of a compacted topic with aborted and open transactions equal a plain read, though a leader is killed in the middle. */
@Tag("cluster")
class SearchFailoverIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final String RECORDS = "/topics/accounts/records";
    private static final int KEYS = 300;
    private static final long SEED = Long.getLong("seed", 1);

    private final Random random = new Random(SEED);

    /** A read that is continued page by page. */
    private static final class Pages {
        final List<JsonNode> records = new ArrayList<>();
        private final String query;
        private String cursor = "";

        Pages(String query) {
            this.query = query;
        }

        /** Returns whether it is at the end. */
        boolean next(Rest node) {
            Rest.Answer answer = node.get(RECORDS + "?" + query + cursor);
            if (!answer.served()) {
                return false;
            }
            JsonNode page = answer.json();
            page.path("records").forEach(records::add);
            cursor = "&cursor=" + page.path("cursor").asText();
            return page.path("atEnd").asBoolean();
        }

        List<JsonNode> rest(Rest node) {
            Await.until(DEADLINE, query, () -> next(node));
            return (query.contains("newest") ? records.reversed() : records)
                    .stream()
                            .sorted(Comparator.comparingInt(
                                    record -> record.path("partition").asInt()))
                            .toList();
        }
    }

    @Test
    void searchesContinueAtAnotherNodeWhenALeaderIsKilled() {
        System.out.println("-Dseed=" + SEED);
        try (TestCluster cluster = TestCluster.start(
                "search",
                3,
                options -> options.withLongSessions().withProperty("jofka.log.compaction-interval", "100ms"))) {
            cluster.createTopic(
                    "accounts",
                    3,
                    3,
                    Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0", "segment.ms", "1"));
            int leader = cluster.leader("accounts", 0);
            Rest first = cluster.node(leader).api();
            Rest other = cluster.node(cluster.others(leader).getFirst()).api();
            write(first);
            List<JsonNode> all = new Pages("maxRecords=10000").rest(first);
            List<Pages> searches = Stream.of("order=newest", "order=oldest", "to=latest")
                    .map(order -> new Pages(order + "&where=value.n%3C50&maxRecords=20&timeoutMs=1"))
                    .toList();
            searches.forEach(search -> assertThat(search.next(first), is(false)));
            cluster.awaitInSync("accounts", 3);
            cluster.process(leader).kill();
            List<JsonNode> expected = all.stream()
                    .filter(record -> record.at("/value/n").asInt(50) < 50)
                    .toList();
            searches.forEach(search -> assertThat(search.rest(other), is(expected)));
            Map<String, JsonNode> newest = new HashMap<>();
            all.forEach(record -> newest.put(record.path("key").asText(), record));
            for (int key = 0; key < KEYS; key += 7) {
                JsonNode record = Objects.requireNonNull(newest.get("k" + key));
                JsonNode found = other.get(RECORDS + "/latest?key=k" + key).json();
                if (record.path("value").isNull()) {
                    assertThat(found.path("code").asText(), is("KEY_DELETED"));
                } else {
                    assertThat(found, is(record));
                }
            }
            assertThat(other.get(RECORDS + "/latest?key=k" + KEYS).problem(), is("unknown-key"));
        }
    }

    /** Replicas compact at different times, so only records that no search matches are ever replaced. */
    private void write(Rest node) {
        node.post(RECORDS, records(0, KEYS, 50)).orFail();
        String transaction = cursor(node.put("/transactions/writer", "{\"timeoutMs\":600000}"));
        for (int from = 0; from < KEYS; from += 60) {
            for (String end : List.of("commit", "abort")) {
                String written = produce(node, transaction, records(from, from + 50, 0));
                transaction = cursor(node.post("/transactions/writer/" + end, "{\"cursor\":\"" + written + "\"}"));
            }
        }
        Await.until(
                DEADLINE,
                "compaction",
                () -> new Pages("maxRecords=10000").rest(node).size() == KEYS);
        var _ = produce(node, transaction, records(0, KEYS + 1, 0));
    }

    private static String produce(Rest node, String transaction, String records) {
        return cursor(node.post(
                RECORDS,
                records.getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Type", "application/json", "Jofka-Transaction", transaction)));
    }

    private static String cursor(Rest.Answer answer) {
        return answer.orFail().json().path("cursor").asText();
    }

    private String records(int fromKey, int toKey, int min) {
        return IntStream.range(fromKey, toKey)
                .mapToObj(key -> "{\"key\":\"k" + key + "\",\"value\":"
                        + (random.nextInt(8) == 0 ? "null" : "{\"n\":" + random.nextInt(min, 100) + "}") + "}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
    }
}
