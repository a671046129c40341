package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.charset.StandardCharsets;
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

/**
 * Searches of a compacted topic with aborted and open transactions equal a plain read. They begin at the node that will fail, and
 * continue at another one.
 */
public final class SearchClient extends FailoverClient {
    private static final String RECORDS = "/topics/accounts/records";

    /** A transaction stays open, for which searches would otherwise wait. */
    private static final String COMMITTED = "isolation=readCommitted&";

    private static final int KEYS = 300;
    private static final long SEED = Long.getLong("seed", 1);

    private final Random random = new Random(SEED);
    private List<JsonNode> all = List.of();
    private List<Pages> searches = List.of();
    private int asked = 1;
    private boolean losesLeader;

    public SearchClient(TestCluster cluster) {
        super(cluster);
    }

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
            Rest.Answer answer = node.get(RECORDS + "?" + COMMITTED + query + cursor);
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

    @Override
    public void start() {
        System.out.println("searches: -Dseed=" + SEED);
        cluster.createTopic(
                "accounts",
                3,
                3,
                Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0", "segment.ms", "1"));
        write(cluster.node(asked).api());
        all = new Pages("maxRecords=10000").rest(cluster.node(asked).api());
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(leader("accounts"));
    }

    @Override
    public void beforeFault(int node) {
        losesLeader = cluster.leader("accounts", 0) == node;
        searches = Stream.of("order=newest", "order=oldest", "to=latest")
                .map(order -> new Pages(order + "&where=value.n%3C50&maxRecords=20&timeoutMs=1"))
                .toList();
        searches.forEach(search -> assertThat(search.next(cluster.node(node).api()), is(false)));
    }

    @Override
    public void afterFault(int survivor) {
        asked = survivor;
        awaitProgress();
        if (losesLeader) {
            check();
        }
    }

    @Override
    protected void awaitProgress() {
        List<JsonNode> expected = all.stream()
                .filter(record -> record.at("/value/n").asInt(50) < 50)
                .toList();
        searches.forEach(search -> assertThat(search.rest(cluster.node(asked).api()), is(expected)));
    }

    /** Looks up keys. */
    @Override
    public void check() {
        Map<String, JsonNode> newest = new HashMap<>();
        all.forEach(record -> newest.put(record.path("key").asText(), record));
        for (int key = 0; key < KEYS; key += 7) {
            JsonNode record = Objects.requireNonNull(newest.get("k" + key));
            JsonNode found = latest(key).json();
            if (record.path("value").isNull()) {
                assertThat(found.path("code").asText(), is("KEY_DELETED"));
            } else {
                assertThat(found, is(record));
            }
        }
        assertThat(latest(KEYS).problem(), is("unknown-key"));
    }

    private Rest.Answer latest(int key) {
        return cluster.node(asked).api().get(RECORDS + "/latest?" + COMMITTED + "key=k" + key);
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
