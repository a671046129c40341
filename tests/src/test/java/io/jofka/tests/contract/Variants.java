package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Derives requests from one that succeeds, so that only the change can be the reason for a rejection. */
final class Variants {
    static final Call.Argument UNKNOWN_PARAMETER = new Call.Argument("query", "nobodyKnowsThis", "1");
    static final String UNKNOWN_TYPE = "text/weird";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int VALUES_PER_PARAMETER = 2;
    private static final int STRANGE_PATHS = 10;
    private static final List<String> NO_OBJECTS =
            List.of("{", "[1,", "{\"a\":}", "\u0000", "{}{}", "[]", "\"x\"", "\"x".repeat(9));

    private final Random random;
    private final ContractDocument document;
    private final Spoiler spoiler;

    Variants(Random random, ContractDocument document, Values values) {
        this.random = random;
        this.document = document;
        this.spoiler = new Spoiler(random, values);
    }

    /** Each has one change: of every parameter, of every member of the body, and of the body as a whole. */
    List<Call> wrong(Call right) {
        List<Call> calls = new ArrayList<>(List.of(right.plus(UNKNOWN_PARAMETER)));
        for (JsonNode parameter : right.operation().parameters()) {
            String name = parameter.path("name").asText();
            JsonNode schema = document.resolve(parameter.path("schema"));
            JsonNode item = schema.has("items") ? document.resolve(schema.path("items")) : schema;
            malformed(item).forEach(value -> calls.add(right.with(name, value)));
            beyondLimits(item).forEach(value -> calls.add(right.with(name, value.asText())));
        }
        if (Flaw.json(right.body()) instanceof ObjectNode body) {
            calls.add(right.withBody(UNKNOWN_TYPE, right.body()));
            NO_OBJECTS.forEach(text -> calls.add(right.withBody(text)));
            JsonNode schema = right.operation().consumes().path(right.type()).path("schema");
            changed(schema, body).forEach(value -> calls.add(right.withBody(value.toString())));
        }
        return calls;
    }

    /** Some texts that are no value of a parameter's type. */
    private List<String> malformed(JsonNode schema) {
        List<String> all = new ArrayList<>(
                switch (schema.has("enum") ? "enum" : schema.path("type").asText()) {
                    case "enum" -> List.of("ALL ", "");
                    case "integer" -> List.of("abc", "1.5", "1e3", "99999999999999999999", "", "+1", " 1");
                    case "boolean" -> List.of("maybe", "TRUE", "1", "");
                    default ->
                        schema.path("format").asText().equals("date-time")
                                ? List.of("yesterday", "2026-13-01T00:00:00Z", "2026-01-01")
                                : List.<String>of();
                });
        Collections.shuffle(all, random);
        return all.subList(0, Math.min(all.size(), VALUES_PER_PARAMETER));
    }

    /** The values next to those that a schema allows. */
    private static List<JsonNode> beyondLimits(JsonNode schema) {
        List<JsonNode> values = new ArrayList<>();
        if (schema.has("minimum")) {
            values.add(JSON.numberNode(schema.path("minimum").bigIntegerValue().subtract(BigInteger.ONE)));
        }
        if (schema.has("maximum")) {
            values.add(JSON.numberNode(schema.path("maximum").bigIntegerValue().add(BigInteger.ONE)));
        }
        if (schema.has("minLength")) {
            values.add(JSON.textNode(""));
        }
        if (schema.path("maxLength").asInt(Integer.MAX_VALUE) < Spoiler.LONGEST_TEXT) {
            values.add(JSON.textNode("a".repeat(schema.path("maxLength").asInt() + 1)));
        }
        if (schema.has("enum") || schema.has("pattern")) {
            values.add(JSON.textNode("no such?"));
        }
        return values;
    }

    /** Copies of a value with one change, down to the members of the objects that it has. */
    private List<JsonNode> changed(JsonNode given, JsonNode value) {
        JsonNode schema = document.resolve(given);
        List<JsonNode> copies = new ArrayList<>(beyondLimits(schema));
        copies.add(
                switch (schema.path("type").asText()) {
                    case "string" -> JSON.arrayNode().add(7);
                    case "array" -> JSON.numberNode(7);
                    default -> JSON.textNode("seven");
                });
        if (schema.has("items")) {
            changed(schema.path("items"), value.path(0))
                    .forEach(item -> copies.add(JSON.arrayNode().add(item)));
        }
        if (value instanceof ObjectNode object && schema.has("properties")) {
            copies.add(object.deepCopy().put("nobodyKnowsThis", 1));
            schema.path("required").forEach(name -> copies.add(object.deepCopy().without(name.asText())));
            for (var member : schema.path("properties").properties()) {
                changed(member.getValue(), object.path(member.getKey()))
                        .forEach(other -> copies.add(object.deepCopy().set(member.getKey(), other)));
            }
        }
        return copies;
    }

    /** Requests with strange text in every variable segment of the path. */
    List<Call> withStrangePaths(Call right) {
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < STRANGE_PATHS && !right.in("path").isEmpty(); i++) {
            Call call = right;
            for (Call.Argument segment : right.in("path")) {
                call = call.with(segment.name(), spoiler.parameter() + random.nextInt(3));
            }
            calls.add(call);
        }
        return calls;
    }
}
