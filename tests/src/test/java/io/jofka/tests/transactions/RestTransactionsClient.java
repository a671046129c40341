package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.Rest.Answer;
import io.jofka.tests.harness.TestCluster;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Transactions as with curl: each request goes to one node, and after a failure the same request goes to the next one. Before
 * each fault, the client turns to the node that will fail.
 */
public final class RestTransactionsClient extends FailoverClient {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final List<String> TOPICS = List.of("debits", "credits");
    private static final List<String> MORE_TOPICS = List.of("orders", "invoices");

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(20);

    private final AtomicInteger current = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final Set<Integer> committed = new ConcurrentSkipListSet<>();
    private final Set<Integer> aborted = new ConcurrentSkipListSet<>();
    private final Set<Integer> requested = new ConcurrentSkipListSet<>();
    private final List<Rest> nodes;

    public RestTransactionsClient(TestCluster cluster) {
        super(cluster);
        nodes = cluster.rest().stream().map(uri -> new Rest(uri, PATIENCE)).toList();
    }

    /** Repeats the request at the next node until one answers with something else than a passing problem. */
    private Answer send(String method, String path, String body, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Content-Type", "application/json");
        while (true) {
            int node = current.get();
            try {
                Answer answer = nodes.get(node).send(method, path, BodyPublishers.ofString(body), all);
                if (!answer.unavailable()) {
                    return answer;
                }
            } catch (UncheckedIOException gone) {
                // the request may have been carried out
            }
            repeated.incrementAndGet();
            current.compareAndSet(node, (node + 1) % nodes.size());
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
        }
    }

    private static String cursor(Answer answer) {
        return answer.orFail().json().path("cursor").asText();
    }

    /** Returns the next cursor. */
    private String transact(String first, int number) {
        String cursor = first;
        for (String topic : TOPICS) {
            Answer answer = send(
                    "POST",
                    "/topics/" + topic + "/records",
                    "{\"records\":[{\"value\":\"" + number + "\"},{\"key\":\"" + number + "\",\"value\":\"" + number
                            + "\"}]}",
                    Map.of("Jofka-Transaction", cursor));
            if (answer.problem().equals("transaction-abortable")) {
                System.out.println("begin again: " + answer.text());
                return end("abort", cursor);
            }
            cursor = cursor(answer);
        }
        if (number % 5 == 0) {
            aborted.add(number);
            return end("abort", cursor);
        }
        String next = end("commit", cursor);
        committed.add(number);
        return next;
    }

    private String end(String how, String cursor) {
        return cursor(send("POST", "/transactions/transfers/" + how, "{\"cursor\":\"" + cursor + "\"}", Map.of()));
    }

    /** Whole transactions in one request, each sent twice. */
    private void loadWithKeys() {
        for (int number = 1; nextStep(); number++) {
            String record = "\",\"key\":\"" + number % 7 + "\",\"value\":\"" + number + "\"}";
            String body = "{\"records\":[{\"topic\":\"orders" + record + ",{\"topic\":\"invoices" + record + "]}";
            for (int i = 0; i < 2; i++) {
                Answer answer = send("POST", "/transactions", body, Map.of("Idempotency-Key", "n-" + number));
                if (answer.problem().equals("request-running")) {
                    // a request without a response goes on at its node
                    i--;
                } else {
                    var _ = answer.orFail();
                }
            }
            requested.add(number);
        }
    }

    private void load() {
        String cursor = cursor(send("PUT", "/transactions/transfers", "{\"timeoutMs\":" + TIMEOUT_MS + "}", Map.of()));
        for (int number = 1; nextStep(); number++) {
            while (!committed.contains(number) && !aborted.contains(number)) {
                cursor = transact(cursor, number);
            }
        }
    }

    /** How often committed readers see each number in a topic. */
    private Map<Integer, Integer> read(String topic) {
        Map<Integer, Integer> seen = new HashMap<>();
        Answer lines = nodes.getFirst()
                .get("/topics/" + topic + "/records?waitMs=500", Map.of("Accept", "application/x-ndjson"));
        lines.orFail().text().lines().filter(line -> line.contains("\"value\"")).forEach(line -> {
            String value = line.replaceAll(".*\"value\":\"?([0-9]+).*", "$1");
            seen.merge(Integer.valueOf(value), 1, Integer::sum);
        });
        return seen;
    }

    @Override
    public void start() {
        createTopics(4, TOPICS.toArray(String[]::new));
        createTopics(2, MORE_TOPICS.toArray(String[]::new));
        work.start("with cursors", this::load);
        work.start("with keys", this::loadWithKeys);
        awaitProgress();
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(coordinator("/transactions/transfers"));
    }

    @Override
    public void beforeFault(int node) {
        current.set(cluster.ids().indexOf(node));
        super.beforeFault(node);
    }

    @Override
    protected void awaitProgress() {
        awaitMore("transactions in one request", 2, requested::size);
        awaitMore("transactions with cursors", 2, committed::size);
    }

    @Override
    public void check() {
        setFast(true);
        work.await(DEADLINE, () -> "transactions in one request", () -> requested.size() > 20);
        work.finish();
        System.out.println(requested.size() + " in one request, " + committed.size() + " committed, " + aborted.size()
                + " aborted, " + repeated.get() + " requests repeated");
        assertThat(repeated.get(), greaterThan(2));

        for (String topic : MORE_TOPICS) {
            Await.until(DEADLINE, "all of " + topic, () -> read(topic).keySet().containsAll(requested));
            assertThat("each record once", read(topic).values(), everyItem(is(1)));
        }
        for (String topic : TOPICS) {
            Await.until(DEADLINE, "all of " + topic, () -> {
                // the markers of the last transaction reach the partitions one by one
                Map<Integer, Integer> visible = read(topic);
                return committed.stream().allMatch(number -> visible.getOrDefault(number, 0) >= 2);
            });
            Map<Integer, Integer> seen = read(topic);
            assertThat("each record once", seen.values(), everyItem(is(2)));
            assertThat(seen.keySet(), everyItem(not(in(aborted))));
            assertThat(seen.keySet(), is(committed));
        }
    }
}
