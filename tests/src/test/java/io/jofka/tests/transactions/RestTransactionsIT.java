package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.Rest.Answer;
import io.jofka.tests.harness.SharedCluster;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Transactions as with curl: each request goes to one node, and after a failure the same request to the next one. The nodes
 * are killed in turn, always the one that the client talks to.
 */
@Tag("cluster")
class RestTransactionsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final List<String> TOPICS = List.of("debits", "credits");
    private static final List<String> MORE_TOPICS = List.of("orders", "invoices");

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(20);

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();
    private final AtomicInteger current = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final Set<Integer> committed = new ConcurrentSkipListSet<>();
    private final Set<Integer> aborted = new ConcurrentSkipListSet<>();
    private final Set<Integer> requested = new ConcurrentSkipListSet<>();
    private final List<Rest> nodes =
            cluster.rest().stream().map(uri -> new Rest(uri, PATIENCE)).toList();

    /** Repeats the request at the next node until one answers with something else than a passing problem. */
    private Answer send(String method, String path, String body, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Content-Type", "application/json");
        while (true) {
            try {
                Answer answer = nodes.get(current.get()).send(method, path, BodyPublishers.ofString(body), all);
                if (!answer.unavailable()) {
                    return answer;
                }
            } catch (UncheckedIOException gone) {
                // the request may have been carried out
            }
            repeated.incrementAndGet();
            current.updateAndGet(node -> (node + 1) % nodes.size());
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
    private void loadWithKeys(Background load) {
        for (int number = 1; load.running(); number++) {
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

    private void load(Background load) {
        String cursor = cursor(send("PUT", "/transactions/transfers", "", Map.of()));
        for (int number = 1; load.running(); number++) {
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

    @Test
    void aTransactionContinuesAtAnotherNodeWhenItsNodeIsKilled() throws Exception {
        try (Background load = new Background()) {
            for (String topic : TOPICS) {
                cluster.createTopic(topic, 4, 3, Map.of("min.insync.replicas", "2"));
            }
            for (String topic : MORE_TOPICS) {
                cluster.createTopic(topic, 2, 3, Map.of("min.insync.replicas", "2"));
            }
            load.start("with cursors", () -> load(load));
            load.start("with keys", () -> loadWithKeys(load));
            for (int round = 0; round < 3; round++) {
                int before = committed.size();
                load.await(DEADLINE, () -> "more transactions", () -> committed.size() > before + 10);
                int node = cluster.ids().get(current.get());
                cluster.process(node).kill();
                int during = committed.size();
                load.await(DEADLINE, () -> "transactions without node " + node, () -> committed.size() > during + 10);
                load.slowWhile(() -> cluster.start(node));
                TOPICS.forEach(topic -> cluster.awaitInSync(topic, 3));
                cluster.awaitInSync("__transaction_state", 3);
            }
            load.await(DEADLINE, () -> "transactions in one request", () -> requested.size() > 20);
            load.finish();
            System.out.println(requested.size() + " in one request, " + committed.size() + " committed, "
                    + aborted.size() + " aborted, " + repeated.get() + " requests repeated");
            assertThat(repeated.get(), greaterThan(2));

            for (String topic : MORE_TOPICS) {
                Await.until(
                        DEADLINE, "all of " + topic, () -> read(topic).keySet().containsAll(requested));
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
}
