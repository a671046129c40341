package io.jofka.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;

/** Computes patches as Kustomize applies them: it merges lists of named items, and replaces all others. */
final class StrategicMerge {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private StrategicMerge() {}

    /** The patch that turns an object into one that has the same named items, or more. */
    static JsonNode patch(JsonNode before, JsonNode after) {
        ObjectNode patch = NODES.objectNode();
        patch.set("apiVersion", after.path("apiVersion"));
        patch.set("kind", after.path("kind"));
        patch.putObject("metadata").set("name", after.at("/metadata/name"));
        return patch.set("spec", difference(before.path("spec"), after.path("spec")));
    }

    private static JsonNode difference(JsonNode before, JsonNode after) {
        if (before.isObject() && after.isObject()) {
            ObjectNode changes = NODES.objectNode();
            after.forEachEntry((key, value) -> {
                if (key.equals("name") || !value.equals(before.get(key))) {
                    changes.set(key, difference(before.path(key), value));
                }
            });
            before.propertyStream()
                    .filter(field -> !after.has(field.getKey()))
                    .forEach(field -> changes.putNull(field.getKey()));
            return changes;
        }
        if (hasNamedItems(before) && hasNamedItems(after)) {
            ArrayNode changes = NODES.arrayNode();
            after.valueStream()
                    .filter(item -> !item.equals(named(before, item)))
                    .forEach(item -> changes.add(difference(named(before, item), item)));
            return changes;
        }
        return after;
    }

    private static boolean hasNamedItems(JsonNode list) {
        return list.isArray() && list.valueStream().allMatch(item -> item.has("name"));
    }

    private static JsonNode named(JsonNode list, JsonNode item) {
        return list.valueStream()
                .filter(other -> other.path("name").equals(item.path("name")))
                .findAny()
                .orElse(MissingNode.getInstance());
    }

    /** A copy whose named items are sorted, since a patch puts its own first. */
    static JsonNode sorted(JsonNode value) {
        if (value.isObject()) {
            ObjectNode copy = NODES.objectNode();
            value.forEachEntry((key, member) -> copy.set(key, sorted(member)));
            return copy;
        }
        if (!value.isArray()) {
            return value;
        }
        return NODES.arrayNode()
                .addAll(value.valueStream()
                        .map(StrategicMerge::sorted)
                        .sorted(Comparator.comparing(item -> item.path("name").asText()))
                        .toList());
    }
}
