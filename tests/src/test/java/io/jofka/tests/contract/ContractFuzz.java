package io.jofka.tests.contract;

import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sends random requests of all operations to the nodes in turn, and keeps one example of each fault. */
final class ContractFuzz {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    private static final int REQUESTS_BETWEEN_DEMO_STOPS = 50;

    private final Random random;
    private final List<URI> nodes;
    private final Rest api;
    private final List<ContractDocument.Operation> operations;
    private final Values values;
    private final Calls calls;
    private final AnswerCheck check;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(DEADLINE)
            .build();
    private final Map<String, String> faults = new TreeMap<>();
    private final Set<String> served = new TreeSet<>();

    ContractFuzz(long seed, List<URI> nodes) {
        this.random = new Random(seed);
        this.nodes = List.copyOf(nodes);
        api = new Rest(nodes.getFirst());
        ContractDocument document = new ContractDocument(api);
        operations = document.operations();
        values = new Values(random, document);
        calls = new Calls(random, document, values);
        check = new AnswerCheck(document);
        seed();
    }

    /** Names are few, so that requests meet; numbers of partitions and replicas small, so that a topic costs little. */
    private void seed() {
        for (String name : List.of("topic", "name")) {
            values.know(name, "box", "fuzz-1", "fuzz-2");
        }
        values.know("partitions", 1, 2, 3, 4);
        values.know("replicationFactor", 1, nodes.size());
        values.know("partition", 0, 1);
        values.know("node", 1, nodes.size(), "1", "default");
        values.know("group", "g-1", "g/2 ü");
        values.know("queue", "q-1", "q/2 ü");
        values.know("member", "m-1");
        values.know("sessionTimeoutMs", 30_000);
        values.know("assignor", "uniform", "range");
        values.know("topicsMatch", "fuzz-.*", "b?x");
        values.know("at", "earliest", "latest", "2026-01-01T00:00:00Z");
        values.know("to", "earliest", "latest", "0");
        values.know("from", "earliest", "latest");
        values.know("configName", "retention.ms", "cleanup.policy", "durability", "max.message.bytes", "segment.bytes");
        values.know("configValue", "1", "1000000", "compact", "delete", "forced", 1_000_000);
        values.know("subject", "fuzz-1-value", "../a ü");
        values.know("schema", "\"int\"", "\"long\"", "{\"type\":\"string\"}", "syntax = \"proto3\"; message A {}");
        values.know("schemaType", "AVRO", "JSON", "PROTOBUF");
        values.know("version", 1, "1", "latest");
        values.know("compatibility", "NONE", "FULL_TRANSITIVE");
        // demo loads, which are to end soon
        values.know("recordsPerSecond", 1, 10);
        values.know("ttlSeconds", 1, 2);
        values.know("slug", "internal", "unknown-topic-or-partition");
    }

    /** Sends so many requests. */
    void run(int requests) throws InterruptedException {
        for (int i = 0; i < requests; i++) {
            ContractDocument.Operation operation = next();
            Call call = calls.of(operation);
            URI node = nodes.get(random.nextInt(nodes.size()));
            String fault;
            String answered = "";
            try {
                AnswerCheck.Answer answer = send(node, call);
                answered = answer.status() + " " + answer.text();
                fault = check.fault(call, answer).orElse("");
                if (answer.status() < 300) {
                    served.add(operation.id());
                    values.learnFrom(operation.tag(), answer.json());
                    values.keep(answer.type(), answer.body());
                }
            } catch (IOException e) {
                fault = "no answer: " + e + (e.getCause() == null ? "" : ", " + e.getCause());
            }
            if (!fault.isEmpty()) {
                String example = call + "\n    " + answered.substring(0, Math.min(500, answered.length()));
                faults.putIfAbsent(operation.id() + ": " + fault, example);
            }
            if (i % REQUESTS_BETWEEN_DEMO_STOPS == 0) {
                stopDemoLoads();
            }
        }
    }

    /** Loads with the default lifetime would add up and take most of the processor time. */
    private void stopDemoLoads() {
        for (String id : api.get("/demo").orFail().json().findValuesAsText("id")) {
            Rest.Answer answer = api.delete("/demo/" + id);
            if (answer.status() != 404) {
                answer.orFail();
            }
        }
    }

    /** Deletions are rarer, so that there is something for the others. */
    private ContractDocument.Operation next() {
        ContractDocument.Operation operation = operations.get(random.nextInt(operations.size()));
        boolean deletes = operation.method().equals("DELETE") && random.nextInt(4) > 0;
        return deletes ? operations.get(random.nextInt(operations.size())) : operation;
    }

    private AnswerCheck.Answer send(URI node, Call call) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + call.target()))
                .timeout(DEADLINE)
                .method(call.operation().method(), HttpRequest.BodyPublishers.ofByteArray(call.body()));
        call.headers().forEach(request::header);
        HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
        String type = response.headers().firstValue("Content-Type").orElse("").replaceAll(";.*", "");
        try (InputStream body = response.body()) {
            return new AnswerCheck.Answer(
                    response.statusCode(), type, type.equals("text/event-stream") ? new byte[0] : body.readAllBytes());
        }
    }

    /** One example of each fault, by operation. */
    Map<String, String> faults() {
        return faults;
    }

    /** Operations that did what they are for at least once. */
    Set<String> served() {
        return served;
    }
}
