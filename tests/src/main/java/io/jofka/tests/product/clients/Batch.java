package io.jofka.tests.product.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The records of one request, which the model already knows as sent.
 *
 * @param topic empty if it does not exist
 * @param partition for clients that must choose one
 */
public record Batch(String topicName, Optional<TopicFacts> topic, int partition, List<RecordFacts> records) {
    /** The beginning of every value. */
    public static final String VALUE_PREFIX = "value-of-";

    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.TOPIC,
            Parameter.optional("keys", "k1", "k1", "k2", "k1,k2,k3", "k1,k4,k5,k1", "none", "none,none,none")
                    .or(new Parameter.Form("none(,none)*|k\\d(,k\\d)*", "a list of either k0 to k9 or none")),
            Parameter.optional("value", "small", "small", "small", "small", "small", "small", "tombstone", "large"),
            Parameter.optional("age", "0d", "0d", "0d", "0d", "0d", "0d", "30d", "9999d")
                    .or(Parameter.DURATION),
            Parameter.PARTITION);

    /** Four of them fill a segment. */
    private static final int LARGE_CHARS = 240_000;

    public static Batch of(World world, Step step, TransactionFacts transaction) {
        Optional<TopicFacts> topic = world.model().topic(step.text("topic"));
        long timestampMs = world.calendar().millis() - step.duration("age").toMillis();
        List<RecordFacts> records = new ArrayList<>();
        for (String key : step.list("keys")) {
            String id = "r" + world.nextId();
            String value = switch (step.text("value")) {
                case "tombstone" -> null;
                case "large" -> VALUE_PREFIX + id + ".".repeat(LARGE_CHARS);
                default -> VALUE_PREFIX + id;
            };
            records.add(new RecordFacts(id, key.equals("none") ? null : key, value, timestampMs, transaction));
        }
        topic.ifPresent(facts -> records.forEach(facts::send));
        // Kafka's producer keeps the leader epochs of a deleted topic for partitions that its successor gets only
        // later,
        // and then waits for them for good
        int partitions = topic.map(facts ->
                        world.model().wasDeleted(facts.name()) ? facts.partitionsAtCreation() : facts.partitions())
                .orElse(1);
        int partition = step.number("partition") % partitions;
        return new Batch(step.text("topic"), topic, partition, records);
    }

    /** Whether the topic exists, and takes such records. */
    public boolean isAcceptable() {
        return topic.filter(facts ->
                        !facts.cleanup().compacts() || records.getFirst().key() != null)
                .isPresent();
    }

    /** The records as REST takes them. */
    public List<ObjectNode> json() {
        return records.stream()
                .map(record -> {
                    ObjectNode json = Rest.JSON.createObjectNode();
                    json.put("topic", topicName).put("key", record.key()).put("timestampMs", record.timestampMs());
                    json.putArray("headers").addObject().put("name", "id").put("value", record.id());
                    // generated clients cannot send null
                    boolean isGenerated = record.id().hashCode() % 2 == 0;
                    return record.value() == null && isGenerated
                            ? json.put("tombstone", true)
                            : json.put("value", record.value());
                })
                .toList();
    }

    public Request request() {
        return Request.post("/topics/" + topicName + "/records", Map.of("records", json()));
    }

    /** Checks a definite response. */
    public void expect(Response response) {
        response.expect(isAcceptable(), "unknown-topic-or-partition|invalid-record");
        note(response, 0);
    }

    /** Notes the response to a request in which these records begin at the given index. */
    public void note(Response response, int first) {
        for (int i = 0; i < records.size(); i++) {
            JsonNode result = response.json().path("results").path(first + i);
            JsonNode problem = result.has("problem") ? result.path("problem") : response.json();
            Rule.ANSWER.check(result.has("offset") || !response.isOk(), () -> "a record is missing in " + response);
            if (result.has("offset")) {
                acknowledge(
                        i,
                        result.path("partition").asInt(),
                        result.path("offset").asLong());
            } else if (response.status() != 0 && !problem.path("type").asText().endsWith("/outcome-unknown")) {
                RecordFacts record = records.get(i);
                topic.ifPresent(facts -> facts.reject(record));
            }
        }
    }

    public void acknowledge(int index, int storedIn, long offset) {
        topic.orElseThrow(() -> Rule.ANSWER.violation("the missing topic " + topicName + " has taken a record"))
                .acknowledge(records.get(index), storedIn, offset);
    }

    public void reject() {
        topic.ifPresent(facts -> records.forEach(facts::reject));
    }
}
