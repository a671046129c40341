package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.kafka.Scenario.Mode;
import io.jofka.tests.kafka.Scenario.Request;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** Sends the requests of a scenario to a server once, with names that no other run uses. */
final class ScenarioRun {
    /** The only field of what stands in for the answer if a step could not be carried out. */
    static final String FAILED = "stepFailed";

    private static final Duration DEADLINE = Duration.ofSeconds(Integer.getInteger("until.seconds", 30));
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final Pattern REFERENCE = Pattern.compile("\\$([\\w.]+)([+-]\\d+)?");
    private static final Pattern REPEATED = Pattern.compile("(.*)\\$(.)\\*(\\d+)");

    private final Scenario scenario;
    private final int run;
    private final String address;
    private final String prefix = "run%06dx".formatted(RUNS.incrementAndGet());
    private final Normalizer normalizer = new Normalizer(prefix);
    private final ObjectNode values = Json.NODES.objectNode().put("time", BatchJson.TIME);
    private final Map<String, RawConnection> connections = new HashMap<>();
    private final Map<String, Pending> pending = new HashMap<>();
    private final Map<Integer, JsonNode> answers = new TreeMap<>();

    private record Pending(int index, Request request, RawConnection.Sent sent) {}

    private ScenarioRun(Scenario scenario, int run, String address) {
        this.scenario = scenario;
        this.run = run;
        this.address = address;
        values.put("unknownId", Uuid.randomUuid().toString());
    }

    /** Returns the normalized answers by the index of their step. The run ends at a step that fails. */
    static Map<Integer, JsonNode> play(Scenario scenario, int run, String address) {
        ScenarioRun one = new ScenarioRun(scenario, run, address);
        int index = 0;
        try {
            for (; index < scenario.steps().size(); index++) {
                one.step(index);
            }
        } catch (RuntimeException | AssertionError e) {
            one.answers.put(index, Json.NODES.objectNode().put(FAILED, e.toString()));
        } finally {
            one.connections.values().forEach(RawConnection::close);
        }
        return one.answers;
    }

    private void step(int index) {
        switch (scenario.steps().get(index)) {
            case Scenario.Topic topic -> create(topic);
            case Scenario.Await await -> {
                Pending sent = Objects.requireNonNull(pending.remove(await.name()), "no such request waits");
                keep(sent.index(), sent.request(), sent.sent().answer());
            }
            case Request request -> {
                switch (request.options().mode()) {
                    case ONCE -> keep(index, request, send(request).answer());
                    case LATER -> pending.put(request.name(), new Pending(index, request, send(request)));
                    case UNANSWERED -> send(request);
                    case UNTIL, WHILE -> keep(index, request, repeat(request));
                }
            }
        }
    }

    private JsonNode repeat(Request request) {
        JsonNode[] last = {Json.NODES.nullNode()};
        Mode mode = request.options().mode();
        Await.until(DEADLINE, () -> mode + " " + request.options().text() + "; last " + text(request, last[0]), () -> {
            last[0] = send(request).answer();
            return text(request, last[0]).contains(request.options().text()) == (mode == Mode.UNTIL);
        });
        return last[0];
    }

    private String text(Request request, JsonNode answer) {
        return Json.text(normalizer.copy().normalize(request.api(), answer));
    }

    private void keep(int index, Request request, JsonNode answer) {
        values.set(request.name(), answer);
        answers.put(index, normalizer.normalize(request.api(), answer));
    }

    private RawConnection.Sent send(Request request) {
        return connection(request.connection())
                .send(request.api(), scenario.version(request, run), resolve(request.body()));
    }

    private RawConnection connection(String name) {
        return connections.compute(
                name, (_, open) -> open == null || open.isClosed() ? new RawConnection(address) : open);
    }

    private void create(Scenario.Topic topic) {
        String name = prefix + topic.name();
        ArrayNode configs = Json.NODES.arrayNode();
        topic.configs()
                .forEachEntry(
                        (key, value) -> configs.addObject().put("name", key).put("value", value.asText()));
        RawConnection connection = connection("main");
        JsonNode created = connection
                .call(
                        ApiKeys.CREATE_TOPICS,
                        "{timeoutMs: 60000, topics: [{name: \"%s\", numPartitions: %d, replicationFactor: 1, configs: %s}]}"
                                .formatted(name, topic.partitions(), configs))
                .at("/topics/0");
        if (created.path("errorCode").asInt(-1) != 0) {
            throw new IllegalStateException("the topic was not created: " + created);
        }
        for (int partition = 0; partition < topic.partitions(); partition++) {
            String lookup =
                    "{replicaId: -1, topics: [{name: \"%s\", partitions: [{partitionIndex: %d, timestamp: -1}]}]}"
                            .formatted(name, partition);
            Await.until(DEADLINE, name + " has leaders", () -> succeeds(connection.call(ApiKeys.LIST_OFFSETS, lookup)));
        }
        String id = created.path("topicId").asText();
        values.putObject(topic.name()).put("id", id);
        normalizer.nameTopicId(id, topic.name());
    }

    static boolean succeeds(JsonNode answer) {
        return !answer.has(RawConnection.CLOSED)
                && answer.findValues("errorCode").stream().allMatch(code -> code.asInt() == 0);
    }

    private JsonNode resolve(JsonNode node) {
        if (node.isArray()) {
            ArrayNode array = Json.NODES.arrayNode();
            node.forEach(element -> array.add(resolve(element)));
            return array;
        }
        if (node.isObject()) {
            ObjectNode object = Json.NODES.objectNode();
            node.forEachEntry((key, value) -> object.set(key, resolve(value)));
            return object;
        }
        return node.isTextual() ? resolve(node.asText().replace("@", prefix)) : node;
    }

    private JsonNode resolve(String text) {
        Matcher repeated = REPEATED.matcher(text);
        if (repeated.matches()) {
            return Json.NODES.textNode(
                    repeated.group(1) + repeated.group(2).repeat(Integer.parseInt(repeated.group(3))));
        }
        Matcher reference = REFERENCE.matcher(text);
        if (!reference.matches()) {
            return Json.NODES.textNode(text);
        }
        JsonNode value = values.at("/" + reference.group(1).replace('.', '/'));
        if (value.isMissingNode()) {
            throw new IllegalArgumentException("no earlier answer has " + text);
        }
        return reference.group(2) == null
                ? value
                : Json.NODES.numberNode(value.asLong() + Long.parseLong(reference.group(2)));
    }
}
