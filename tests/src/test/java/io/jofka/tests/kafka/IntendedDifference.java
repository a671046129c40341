package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Allows the answer to one request to differ from Kafka's.
 *
 * @param row the beginning of its row in the table of {@code docs/use/kafka.md}
 * @param fields that may differ, at any depth; {@code *} for all. {@code field=value} also states the node's value.
 *     {@code -name} allows the elements of arrays that have this name to differ
 */
record IntendedDifference(String row, List<String> fields) {
    /** A copy of the answer without the fields that may differ. */
    JsonNode mask(JsonNode answer) {
        JsonNode masked = answer.deepCopy();
        for (String field : fields) {
            String name = field.split("=", 2)[0];
            if (name.equals("*")) {
                return Json.NODES.objectNode();
            }
            if (name.startsWith("-")) {
                removeElements(masked, name.substring(1));
            }
            masked.findParents(name).forEach(parent -> removeAll(parent, name));
        }
        return masked;
    }

    private static void removeElements(JsonNode node, String name) {
        if (node instanceof ArrayNode array) {
            array.removeIf(element -> element.path("name").asText().equals(name));
        }
        node.forEach(child -> removeElements(child, name));
    }

    private static void removeAll(JsonNode node, String name) {
        if (node instanceof ObjectNode object) {
            object.remove(name);
        }
        node.forEach(child -> removeAll(child, name));
    }

    /** Whether the node's answer has all stated values. */
    boolean holdsFor(JsonNode answer) {
        return fields.stream()
                .map(field -> field.split("=", 2))
                .allMatch(pair ->
                        pair.length == 1 || answer.findValuesAsText(pair[0]).contains(pair[1]));
    }
}
