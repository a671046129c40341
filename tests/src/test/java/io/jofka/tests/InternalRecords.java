package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Committed offsets and idempotency keys on a node whose default durability is {@code replicated}. They must be as durable
 * as the records of a flushed topic to which they refer.
 */
final class InternalRecords {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private final List<String> topicIds = new ArrayList<>();
    private int written;

    InternalRecords(Rest api) {
        api.createTopic("unflushed", 1, Map.of());
        assertThat(durability(api, "unflushed"), is("replicated"));
        api.createTopic("orders", 1, Map.of("durability", "forced"));
        // creates the internal topics
        write(api);
        for (String topic : List.of("__idempotency", "__consumer_offsets")) {
            assertThat(topic, durability(api, topic), is("forced"));
            topicIds.add(
                    api.get("/topics/" + topic).orFail().json().required("id").asText());
        }
    }

    /** Produces a record with a new key, and commits the offset after it. */
    void write(Rest api) {
        produce(api, written++).orFail();
        String offsets = "{\"offsets\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":" + written + "}]}";
        served(() -> api.patch("/groups/billing/offsets", offsets));
    }

    /** Whether a file belongs to a partition of the two internal topics. */
    boolean isInTheirLogs(Path file) {
        return topicIds.stream().anyMatch(file.toString()::contains);
    }

    /** The last commit holds, and a retry with any of the keys appends nothing. */
    void check(Rest api) {
        JsonNode committed = served(() -> api.get("/groups/billing/offsets")).json();
        assertThat("committed offsets", committed.findValuesAsText("offset"), contains(Integer.toString(written)));
        for (int order = 0; order < written; order++) {
            Rest.Answer retry = produce(api, order);
            assertThat(retry.text(), retry.header("Idempotent-Replayed"), is(Optional.of("true")));
            assertThat(retry.json().at("/results/0/offset").asInt(-1), is(order));
        }
    }

    private static Rest.Answer produce(Rest api, int order) {
        return served(() -> api.post(
                "/topics/orders/records",
                ("{\"records\":[{\"value\":" + order + "}]}").getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Type", "application/json", "Idempotency-Key", "order-" + order)));
    }

    /** Repeats a request while a coordinator loads its records. */
    private static Rest.Answer served(Supplier<Rest.Answer> request) {
        List<Rest.Answer> answers = new ArrayList<>();
        Await.until(DEADLINE, () -> answers.getLast().text(), () -> {
            answers.add(request.get());
            return answers.getLast().served();
        });
        return answers.getLast();
    }

    private static String durability(Rest api, String topic) {
        for (JsonNode config :
                api.get("/topics/" + topic + "/configs").orFail().json().path("items")) {
            if (config.path("name").asText().equals("durability")) {
                return config.path("value").asText();
            }
        }
        return "none";
    }
}
