package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A queue and its topic of the same name, over REST. Bodies have ' for ". */
public record TestQueue(Rest api, String name) {
    static final Duration DEADLINE = Duration.ofSeconds(60);

    /** @param configs members of a JSON object */
    public static TestQueue create(Rest api, String name, int partitions, String configs) {
        api.createTopic(name, partitions, Map.of());
        TestQueue queue = new TestQueue(api, name);
        queue.put("", "{'topics':['" + name + "'],'configs':{" + configs + "}}").orFail();
        return queue;
    }

    Rest.Answer put(String path, String body) {
        return api.put("/queues/" + name + path, body.replace('\'', '"'));
    }

    Rest.Answer patch(String path, String body) {
        return api.patch("/queues/" + name + path, body.replace('\'', '"'));
    }

    Rest.Answer post(String path, String body) {
        return api.post("/queues/" + name + path, body.replace('\'', '"'));
    }

    public void produce(int count, IntFunction<String> record) {
        String records = IntStream.range(0, count)
                .mapToObj(record)
                .map(TestQueue::withValue)
                .collect(Collectors.joining(",", "{'records':[", "]}"));
        api.post("/topics/" + name + "/records", records.replace('\'', '"')).orFail();
    }

    /** A record that names no value gets null. */
    private static String withValue(String record) {
        return record.replaceAll("'headers':\\[.*]", "").matches("(?s).*['\"]value(Base64)?['\"].*")
                ? record
                : "{'value':null" + (record.equals("{}") ? "" : ",") + record.substring(1);
    }

    /** The values are numbers from 0. */
    public void produce(int count) {
        produce(count, i -> "{'value':'" + i + "'}");
    }

    List<JsonNode> receive(int maxRecords, int waitMs) {
        return records(post("/receive", "{'maxRecords':" + maxRecords + ",'waitMs':" + waitMs + "}"));
    }

    /** Waits for records. */
    List<JsonNode> receive(int maxRecords) {
        List<JsonNode> records = receive(maxRecords, 20_000);
        assertThat("records of " + name, records, not(empty()));
        return records;
    }

    static List<JsonNode> records(Rest.Answer answer) {
        List<JsonNode> records = new ArrayList<>();
        answer.orFail().json().required("records").forEach(records::add);
        return records;
    }

    static List<String> valuesOf(List<JsonNode> records) {
        return records.stream().map(record -> record.path("value").asText()).toList();
    }

    /** @param members further members of each acknowledgement, each after a comma */
    Rest.Answer acknowledge(List<JsonNode> records, String members) {
        return post(
                "/acknowledge",
                records.stream()
                        .map(record ->
                                "{'receipt':'" + record.required("receipt").asText() + "'" + members + "}")
                        .collect(Collectors.joining(",", "{'acks':[", "]}")));
    }

    List<JsonNode> peek(String state) {
        return records(api.get("/queues/" + name + "/records?state=" + state));
    }

    JsonNode describe() {
        return api.get("/queues/" + name).orFail().json();
    }

    void awaitCount(String state, long count) {
        Await.until(
                DEADLINE,
                () -> count + " " + state + " in " + describe(),
                () -> describe().path(state).asLong() == count);
    }

    /** The state and the deliveries of a record in the first partition. */
    String job(long offset) {
        JsonNode job = api.get("/queues/" + name + "/jobs/" + name + "/0/" + offset)
                .orFail()
                .json();
        return job.path("state").asText() + " " + job.path("deliveryCount").asText("?");
    }
}
