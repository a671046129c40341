package io.jofka.tests.contract;

import io.jofka.tests.contract.AnswerCheck.Answer;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Sends examples, wrong variants of them and random requests of all operations. No value that it makes up is an address, so
 * no request asks a node to call one.
 */
final class ContractFuzz implements AutoCloseable {
    /** Their right requests would make the nodes unhealthy. Only their examples and wrong requests are sent. */
    private static final Set<String> DISRUPTIVE = Set.of("disturbNode", "disturbLink", "removeVoter");

    private final Random random;
    private final List<URI> nodes;
    private final ContractDocument document;
    private final List<ContractDocument.Operation> operations;
    private final Values values;
    private final Calls calls;
    private final Variants variants;
    private final ContractClient client;

    /** The first example of each operation. */
    private final Map<String, Call> examples = new LinkedHashMap<>();

    private final Set<String> served = new TreeSet<>();

    ContractFuzz(long seed, List<URI> nodes) {
        this.random = new Random(seed);
        this.nodes = List.copyOf(nodes);
        document = new ContractDocument(new Rest(nodes.getFirst(), ContractClient.DEADLINE));
        operations = document.operations();
        values = new Values(random, document);
        calls = new Calls(random, values);
        variants = new Variants(random, document, values);
        client = new ContractClient(document, values, nodes.size() > 1);
        seed();
    }

    /** Names are few, so that requests meet; numbers of partitions and replicas small, so that a topic costs little. */
    private void seed() {
        for (String name : List.of("topic", "name", "topic_name")) {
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
        List.of("keyVersion", "valueVersion", "readerVersion").forEach(name -> values.know(name, "auto", "1"));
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

    ContractDocument.Operation operation(String id) {
        return operations.stream()
                .filter(operation -> operation.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the document has no operation " + id));
    }

    /** Sends an example that must succeed. */
    Answer expectSuccess(Call example) {
        Answer answer = attempt(example);
        if (!answer.succeeded()) {
            client.report(example, answer, "an example fails");
        }
        return answer;
    }

    /** Sends an example. The first one of an operation follows its wrong variants, which meet the same state. */
    Answer attempt(Call example) {
        if (examples.putIfAbsent(example.operation().id(), example) == null && sendsVariants(example)) {
            variants.wrong(example).stream()
                    .filter(this::mustFail)
                    .forEach(wrong -> client.send(nodes.getFirst(), wrong));
        }
        Answer answer = client.send(nodes.getFirst(), example);
        awaitElectionAfter(example);
        if (answer.succeeded()) {
            served.add(example.operation().id());
        }
        return answer;
    }

    /** The node that receives a request validates it, so a cluster would only repeat what one node shows. */
    private boolean sendsVariants(Call example) {
        return nodes.size() == 1
                || Examples.ONLY_IN_A_CLUSTER.contains(example.operation().id());
    }

    private boolean mustFail(Call call) {
        return Flaw.of(document, call).stream().anyMatch(flaw -> !Tolerance.covers(call, flaw));
    }

    /** Operations that exist, and of which no example has succeeded. */
    Set<String> unserved() {
        return operations.stream()
                .filter(operation -> !operation.planned() && !served.contains(operation.id()))
                .map(ContractDocument.Operation::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Those of them that only read, and have no example yet. */
    List<String> unservedReads() {
        return unserved().stream()
                .filter(id -> operation(id).method().equals("GET") && !examples.containsKey(id))
                .filter(id -> nodes.size() > 1 || !Examples.ONLY_IN_A_CLUSTER.contains(id))
                .toList();
    }

    void sendRandom(long seed, int requests) {
        random.setSeed(seed);
        for (int i = 0; i < requests; i++) {
            sendToAnyNode(calls.of(next()));
        }
    }

    void sendStrangePaths() {
        examples.values().stream()
                .filter(this::sendsVariants)
                .flatMap(example -> variants.withStrangePaths(example).stream())
                .forEach(this::sendToAnyNode);
    }

    private void sendToAnyNode(Call call) {
        if (DISRUPTIVE.contains(call.operation().id()) && !mustFail(call)) {
            return;
        }
        URI node = nodes.get(random.nextInt(nodes.size()));
        Answer answer = client.send(node, call);
        if (answer.succeeded()) {
            undo(call, answer).ifPresent(reverse -> client.send(node, reverse));
        }
        awaitElectionAfter(call);
    }

    /** A transfer with a short timeout returns during its election, while the cluster is not healthy. */
    private void awaitElectionAfter(Call call) {
        if (!call.operation().id().equals("transferLeadership")) {
            return;
        }
        for (URI node : nodes) {
            Rest rest = new Rest(node, ContractClient.DEADLINE);
            // only an active controller can confirm that a topic does not exist
            Await.until(
                    ContractClient.DEADLINE,
                    node + " reaches the active controller",
                    () -> rest.get("/topics/never-created").status() == 404);
        }
    }

    /** Loads would add up and take most of the processor time. Drained nodes would get no partitions of new topics. */
    private Optional<Call> undo(Call call, Answer answer) {
        return switch (call.operation().id()) {
            case "startDemoLoad" ->
                Optional.of(Call.of(operation("stopDemoLoad"))
                        .with("load", answer.json().required("id").asText()));
            case "drainNode", "decommissionNode" ->
                call.argument("node").map(id -> Call.of(operation("resumeNode")).with("node", id));
            default -> Optional.empty();
        };
    }

    /** Deletions are rarer, so that there is something for the others. */
    private ContractDocument.Operation next() {
        ContractDocument.Operation operation = operations.get(random.nextInt(operations.size()));
        boolean deletes = operation.method().equals("DELETE") && random.nextInt(4) > 0;
        return deletes ? operations.get(random.nextInt(operations.size())) : operation;
    }

    /** One example of each fault; empty if there is none. */
    String faults() {
        return client.faults();
    }

    @Override
    public void close() {
        client.close();
    }
}
