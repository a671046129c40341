package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Makes values for schemas. What a member is called decides much: values that answers had under the same name are used
 * again, so that requests reach topics, cursors and producers that exist.
 */
final class Values {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int KEPT = 6;

    /** Members of answers, and the names under which requests take them. */
    private static final Map<String, String> LEARNED = Map.of(
            "cursor", "cursor",
            "cluster_id", "cluster",
            "instance_id", "instance",
            "nextPageToken", "pageToken",
            "producerId", "Producer-Id",
            "changedIndex", "Jofka-Min-Metadata-Index");

    private static final List<String> TEXTS = List.of(
            "", "a", "o-17", "grün", "a b", "x/y", "%2F", "{\"a\":1}", "\u0000", "\uD83D\uDE00", "..", "-1", "null");

    private final Random random;
    private final ContractDocument document;
    private final Map<String, List<JsonNode>> known = new HashMap<>();
    private final Map<String, byte[]> bodies = new HashMap<>();
    private String used = "";

    Values(Random random, ContractDocument document) {
        this.random = random;
        this.document = document;
    }

    /** Gives values for members and parameters of this name. */
    void know(String name, Object... given) {
        for (Object value : given) {
            learn(name, value instanceof Integer number ? JSON.numberNode(number) : JSON.textNode(value.toString()));
        }
    }

    /**
     * Remembers what only a node can make: cursors, tokens, versions and ids. {@code tag} keeps the cursors of groups apart
     * from those of topics.
     */
    void learnFrom(String tag, JsonNode answer) {
        LEARNED.forEach((member, name) -> {
            JsonNode value = answer.path(member);
            if (value.isValueNode() && !value.isNull()) {
                learn(name.equals("cursor") ? tag + name : name, value);
            }
        });
    }

    private void learn(String name, JsonNode value) {
        List<JsonNode> values = known.computeIfAbsent(name, any -> new ArrayList<>());
        if (!values.contains(value)) {
            values.add(value);
            if (values.size() > KEPT) {
                values.removeFirst();
            }
        }
    }

    /** Keeps a body that a node has answered, to be sent back. */
    void keep(String type, byte[] body) {
        bodies.put(type, body);
    }

    /** Bytes for a body of this type: such as were kept, or any. */
    byte[] body(String type) {
        byte[] kept = bodies.get(type);
        return kept != null && random.nextInt(3) > 0 ? kept : bytes();
    }

    /** Decides whose cursors are used from now on. */
    void use(String tag) {
        used = tag;
    }

    /** A value that the schema allows. */
    JsonNode of(String name, JsonNode given) {
        JsonNode schema = document.resolve(given);
        if (!schema.has("enum") && random.nextInt(8) > 0) {
            List<JsonNode> fitting = known.getOrDefault(name.equals("cursor") ? used + name : name, List.of()).stream()
                    .filter(value -> document.violations(schema, value).isEmpty())
                    .toList();
            if (!fitting.isEmpty()) {
                return fitting.get(random.nextInt(fitting.size()));
            }
        }
        return switch (schema.path("type").asText("")) {
            case "object" -> object(schema);
            case "array" -> array(name, schema);
            case "integer" -> integer(name, schema);
            case "number" -> JSON.numberNode(random.nextDouble());
            case "boolean" -> JSON.booleanNode(random.nextBoolean());
            case "string" -> text(name, schema);
            default -> anything(2);
        };
    }

    private JsonNode object(JsonNode schema) {
        ObjectNode value = JSON.objectNode();
        List<String> required = new ArrayList<>();
        schema.path("required").forEach(name -> required.add(name.asText()));
        schema.path("properties").properties().forEach(member -> {
            if (required.contains(member.getKey()) || random.nextInt(3) == 0) {
                value.set(member.getKey(), of(member.getKey(), member.getValue()));
            }
        });
        if (!schema.has("properties")) {
            for (int i = random.nextInt(3); i > 0; i--) {
                value.set(pick("configName").asText("x"), random.nextBoolean() ? pick("configValue") : anything(0));
            }
        }
        return value;
    }

    private JsonNode pick(String name) {
        List<JsonNode> values = known.getOrDefault(name, List.of(JSON.textNode("x")));
        return values.get(random.nextInt(values.size()));
    }

    private JsonNode array(String name, JsonNode schema) {
        ArrayNode value = JSON.arrayNode();
        for (int i = schema.path("minItems").asInt(0) + random.nextInt(3); i > 0; i--) {
            value.add(of(name.replaceAll("s$", ""), schema.path("items")));
        }
        return value;
    }

    private JsonNode integer(String name, JsonNode schema) {
        long least = schema.path("minimum").asLong(0);
        // waits are short, so that the run is; deadlines long, so that no answer has to be 504
        long value = name.equals("timeoutMs")
                ? Unavailability.AMPLE_TIMEOUT_MS + random.nextInt(1000)
                : least + random.nextInt(4);
        return schema.path("format").asText().equals("int32") ? JSON.numberNode((int) value) : JSON.numberNode(value);
    }

    private JsonNode text(String name, JsonNode schema) {
        if (schema.has("enum")) {
            return schema.path("enum").get(random.nextInt(schema.path("enum").size()));
        }
        return JSON.textNode(
                switch (schema.path("format").asText("")) {
                    case "date-time" -> "2026-01-0" + (1 + random.nextInt(9)) + "T00:00:00Z";
                    case "byte" -> Base64.getEncoder().encodeToString(bytes());
                    case "uuid" -> new java.util.UUID(random.nextLong(), random.nextLong()).toString();
                    default -> plain(name, schema);
                });
    }

    private String plain(String name, JsonNode schema) {
        List<String> candidates = new ArrayList<>(TEXTS);
        known.getOrDefault(name, List.of()).forEach(value -> candidates.add(value.asText()));
        candidates.removeIf(
                text -> !document.violations(schema, JSON.textNode(text)).isEmpty());
        return candidates.isEmpty() ? "t" + random.nextInt(5) : candidates.get(random.nextInt(candidates.size()));
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(200)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Any JSON, at most so many levels deep. */
    JsonNode anything(int depth) {
        return switch (random.nextInt(depth > 0 ? 9 : 7)) {
            case 0 -> JSON.nullNode();
            case 1 -> JSON.booleanNode(random.nextBoolean());
            case 2 -> JSON.numberNode(random.nextInt(10) - 2);
            case 3 -> JSON.numberNode(Long.MAX_VALUE - random.nextInt(2));
            case 4 -> JSON.numberNode(random.nextGaussian() * 1e20);
            case 5, 6 -> JSON.textNode(TEXTS.get(random.nextInt(TEXTS.size())));
            case 7 -> JSON.arrayNode().add(anything(depth - 1)).add(anything(depth - 1));
            default -> JSON.objectNode().set("a", anything(depth - 1));
        };
    }
}
