package io.jofka.node.registry.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.node.registry.machine.RegistryError;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The metadata and rule sets of schemas, as JSON with sorted members. The empty text stands for none. */
public final class Attachments {
    /** The metadata property that, if present, has the number of its version. */
    static final String VERSION = "confluent:version";

    private static final int MAX_BYTES = 128 << 10;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .disable(JsonNodeFeature.WRITE_NULL_PROPERTIES)
            .build();

    private Attachments() {}

    /** Leaves out null and empty members, which only some clients send. */
    public static String text(ObjectNode attachment) {
        attachment.removeIf(member -> member.isNull() || (member.isContainerNode() && member.isEmpty()));
        try {
            byte[] json = JSON.writeValueAsBytes(attachment);
            if (json.length > MAX_BYTES) {
                throw RegistryError.overLimit("Metadata and rule sets may have at most " + MAX_BYTES + " bytes each.");
            }
            return attachment.isEmpty() ? "" : new String(json, StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Optional<String> property(String metadata, String name) {
        return Optional.ofNullable(tree(metadata).path("properties").get(name)).map(JsonNode::asText);
    }

    static String withVersion(String metadata, int version) {
        return property(metadata, VERSION).isEmpty()
                ? metadata
                : merge(metadata, "{\"properties\":{\"" + VERSION + "\":\"" + version + "\"}}");
    }

    static String withoutVersion(String metadata) {
        if (tree(metadata) instanceof ObjectNode root && root.get("properties") instanceof ObjectNode properties) {
            properties.remove(VERSION);
            return text(root);
        }
        return metadata;
    }

    public static boolean hasRuleOfType(String ruleSet, String type) {
        return tree(ruleSet)
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(rule -> rule.path("type").asText().equals(type));
    }

    /** Later layers replace the properties, tags and rules of the same name. */
    static String merge(String... layers) {
        ObjectNode merged = JSON.createObjectNode();
        for (String layer : layers) {
            tree(layer).forEachEntry((name, value) -> {
                if (merged.get(name) instanceof ObjectNode earlier && value instanceof ObjectNode later) {
                    earlier.setAll(later);
                } else if (merged.get(name) instanceof ArrayNode earlier && value instanceof ArrayNode later) {
                    Set<JsonNode> replaced =
                            later.valueStream().map(Attachments::nameOf).collect(Collectors.toSet());
                    earlier.removeIf(item -> replaced.contains(nameOf(item))).addAll(later);
                } else {
                    merged.set(name, value);
                }
            });
        }
        return merged.isEmpty() ? "" : text(merged);
    }

    private static JsonNode nameOf(JsonNode item) {
        return item.has("name") ? item.path("name") : item;
    }

    private static JsonNode tree(String text) {
        try {
            return text.isEmpty() ? JSON.missingNode() : JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
