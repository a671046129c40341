package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import io.jofka.tests.harness.Rest;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The OpenAPI document as a node serves it: its operations, and whether a value is what a schema says. Here, {@code content}
 * also has the media types of {@code x-other-content}.
 */
final class ContractDocument {
    private static final String AT = "https://jofka.invalid/openapi";

    private final JsonNode root;
    private final SchemaRegistry factory;
    private final IdentityHashMap<JsonNode, Schema> compiled = new IdentityHashMap<>();

    ContractDocument(Rest node) {
        root = node.get("//openapi", Map.of("Accept", "application/json"))
                .orFail()
                .json();
        for (JsonNode body : root.findParents("x-other-content")) {
            body.withObjectProperty("content").setAll(body.withObjectProperty("x-other-content"));
        }
        factory = SchemaRegistry.withDefaultDialect(
                Dialects.getOpenApi30(),
                builder -> builder.schemaRegistryConfig(SchemaRegistryConfig.builder()
                                .formatAssertionsEnabled(true)
                                .build())
                        .schemas(iri -> iri.startsWith(AT) ? root.toString() : null));
    }

    /** An operation with the parameters of its path and its own. */
    record Operation(String method, String path, JsonNode node, List<JsonNode> parameters) {
        String id() {
            return node.path("operationId").asText();
        }

        String tag() {
            return node.at("/tags/0").asText();
        }

        boolean planned() {
            return node.has("x-status");
        }

        boolean isProxy() {
            return tag().equals("Proxy");
        }

        boolean isRegistry() {
            return tag().equals("Schemas");
        }

        Optional<JsonNode> parameter(String name) {
            return parameters.stream()
                    .filter(parameter -> parameter.path("name").asText().equals(name))
                    .findFirst();
        }

        /** The media types of a body, with their schemas. */
        JsonNode consumes() {
            return node.at("/requestBody/content");
        }
    }

    List<Operation> operations() {
        List<Operation> found = new ArrayList<>();
        root.path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(entry -> {
                    if (!entry.getKey().equals("parameters")) {
                        List<JsonNode> parameters = new ArrayList<>();
                        path.getValue().path("parameters").forEach(p -> parameters.add(resolve(p)));
                        entry.getValue().path("parameters").forEach(p -> parameters.add(resolve(p)));
                        String method = entry.getKey().toUpperCase(java.util.Locale.ROOT);
                        found.add(new Operation(method, path.getKey(), entry.getValue(), parameters));
                    }
                }));
        return found;
    }

    JsonNode resolve(JsonNode node) {
        String ref = node.path("$ref").asText("");
        return ref.isEmpty() ? node : resolve(root.at(ref.substring(1)));
    }

    /** What is wrong with a value; empty when the schema allows it. */
    List<com.networknt.schema.Error> violations(JsonNode schema, JsonNode value) {
        return compiled.computeIfAbsent(schema, this::compile).validate(value);
    }

    /** The places of members that their schemas do not name. Schemas allow them, so that bodies can grow. */
    List<String> unknownMembers(JsonNode schema, JsonNode value) {
        List<String> found = new ArrayList<>();
        findUnknown("", schema, value, found);
        return found;
    }

    private void findUnknown(String place, JsonNode given, JsonNode value, List<String> found) {
        JsonNode schema = resolve(given);
        if (value.isArray()) {
            value.forEach(item -> findUnknown(place + "[]", schema.path("items"), item, found));
        } else if (schema.has("properties")) {
            // a problem has members of its own, as RFC 9457 provides
            boolean open = schema.has("additionalProperties")
                    || given.path("$ref").asText().endsWith("/Problem");
            for (var member : value.properties()) {
                JsonNode known = schema.path("properties").path(member.getKey());
                if (known.isMissingNode() && !open) {
                    found.add(place + "/" + member.getKey());
                }
                findUnknown(place + "/" + member.getKey(), known, member.getValue(), found);
            }
        }
    }

    private Schema compile(JsonNode schema) {
        String ref = schema.path("$ref").asText("");
        return ref.isEmpty() ? factory.getSchema(absolute(schema)) : factory.getSchema(SchemaLocation.of(AT + ref));
    }

    /** A schema that stands alone finds what it refers to only by a whole address. */
    private static JsonNode absolute(JsonNode schema) {
        if (!schema.path("items").has("$ref")) {
            return schema;
        }
        ObjectNode copy = schema.deepCopy();
        copy.putObject("items").put("$ref", AT + schema.at("/items/$ref").asText());
        return copy;
    }
}
