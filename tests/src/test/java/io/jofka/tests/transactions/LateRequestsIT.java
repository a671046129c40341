package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Delivers each request of a transactional id again after each later one. Only the first delivery may have an effect. */
class LateRequestsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int TRANSACTIONS = 8;

    /** One transactional id, with what it has sent and what it was told is committed. */
    private static final class History {
        private final Rest rest;
        private final String name;
        private final List<Supplier<Rest.Answer>> sent = new ArrayList<>();
        private final List<String> committed = new ArrayList<>();
        private String cursor;
        private long offset;

        History(Rest rest, String name) {
            this.rest = rest;
            this.name = name;
            rest.createTopic(name, 2, Map.of());
            cursor = rest.send("PUT", "/transactions/" + name, BodyPublishers.noBody(), Map.of())
                    .orFail()
                    .json()
                    .get("cursor")
                    .asText();
        }

        private void send(Supplier<Rest.Answer> request) {
            Rest.Answer answer = request.get().orFail();
            cursor = answer.status() == 204
                    ? cursor
                    : answer.json().get("cursor").asText();
            sent.add(request);
            for (Supplier<Rest.Answer> earlier : sent) {
                assertThat(earlier.get().status(), lessThan(500));
            }
        }

        private void call(String call, String members) {
            String body = "{\"cursor\":\"" + cursor + "\"" + members + "}";
            send(() -> rest.post("/transactions/" + name + "/" + call, body));
        }

        void transaction(int number, int records, boolean hasOffsets, boolean commits) {
            for (int i = 0; i < records; i++) {
                String value = number + "-" + i;
                byte[] body = ("{\"records\":[{\"partition\":" + (number + i) % 2 + ",\"value\":\"" + value + "\"}]}")
                        .getBytes(StandardCharsets.UTF_8);
                Map<String, String> headers = Map.of("Content-Type", "application/json", "Jofka-Transaction", cursor);
                send(() -> rest.post("/topics/" + name + "/records", body, headers));
                if (commits) {
                    committed.add(value);
                }
            }
            if (hasOffsets) {
                call(
                        "offsets",
                        ",\"group\":\"" + name + "\",\"offsets\":[{\"topic\":\"" + name
                                + "\",\"partition\":0,\"offset\":" + number + "}]");
                offset = commits ? number : offset;
            }
            call(commits ? "commit" : "abort", "");
        }

        void verify() {
            Await.until(
                    DEADLINE,
                    "the last transaction is complete",
                    () -> rest.get("/transactions/" + name)
                            .json()
                            .get("state")
                            .asText()
                            .startsWith("complete"));
            List<String> visible = rest.get("/topics/" + name + "/records?format=text")
                    .orFail()
                    .json()
                    .findValuesAsText("value");
            assertThat(
                    name,
                    visible.stream().sorted().toList(),
                    is(committed.stream().sorted().toList()));
            assertThat(
                    name,
                    rest.get("/groups/" + name + "/offsets")
                            .json()
                            .at("/items/0/offset")
                            .asLong(),
                    is(offset));
        }
    }

    @Test
    void lateRequestsChangeNothing() {
        try (TestNode node = TestNode.start("late-requests")) {
            for (int seed = 1; seed <= Integer.getInteger("seeds", 6); seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                History history = new History(node.api(), "late-" + seed);
                for (int number = 1; number <= TRANSACTIONS; number++) {
                    history.transaction(
                            number,
                            random.nextBoolean() ? 0 : 1 + random.nextInt(3),
                            random.nextInt(3) == 0,
                            random.nextInt(3) > 0);
                }
                history.verify();
            }
        }
    }
}
