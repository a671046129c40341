package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/**
 * The definition of a message, read from the JSON file in kafka-clients. The comparison encodes by these definitions and
 * not with the generated classes that the node uses, so it can send what those refuse to write.
 */
record MessageSpec(Versions flexible, List<Field> fields) {
    private static final Map<String, MessageSpec> KNOWN = new ConcurrentHashMap<>();

    /**
     * @param name in lower camel case
     * @param type of the value, or of the elements of an array
     * @param fields of a structure; empty for other types
     */
    record Field(String name, String type, boolean array, List<Field> fields, JsonNode definition) {
        boolean isIn(String versions, int version) {
            return Versions.parse(definition.path(versions).asText("none")).contains(version);
        }

        boolean isStruct() {
            return Character.isUpperCase(type.charAt(0));
        }

        /** Whether lengths are varints; a field may opt out of the flexible versions of its message. */
        boolean isCompact(boolean flexible, int version) {
            return definition.has("flexibleVersions") ? isIn("flexibleVersions", version) : flexible;
        }

        JsonNode defaultValue() {
            String text = definition.path("default").asText("");
            if (text.equals("null")) {
                return Json.NODES.nullNode();
            }
            if (array) {
                return Json.NODES.arrayNode();
            }
            if (isStruct()) {
                var struct = Json.NODES.objectNode();
                fields.forEach(field -> struct.set(field.name(), field.defaultValue()));
                return struct;
            }
            return switch (type) {
                case "string", "bytes" -> Json.NODES.textNode(text);
                case "uuid" -> Json.NODES.textNode(Uuid.ZERO_UUID.toString());
                case "records" -> Json.NODES.nullNode();
                case "bool" -> Json.NODES.booleanNode(Boolean.parseBoolean(text));
                case "float64" -> Json.NODES.numberNode(text.isEmpty() ? 0 : Double.parseDouble(text));
                default -> Json.NODES.numberNode(text.isEmpty() ? 0 : Long.decode(text));
            };
        }
    }

    /** @param name for example {@code ProduceRequest} */
    static MessageSpec of(String name) {
        return KNOWN.computeIfAbsent(name, MessageSpec::load);
    }

    private static MessageSpec load(String name) {
        try (InputStream in = Uuid.class.getResourceAsStream("/common/message/" + name + ".json")) {
            if (in == null) {
                throw new IllegalArgumentException("Kafka has no message " + name);
            }
            JsonNode message = Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            return new MessageSpec(
                    Versions.parse(message.path("flexibleVersions").asText("none")),
                    fields(message.path("fields"), message.path("commonStructs")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Field> fields(JsonNode definitions, JsonNode commonStructs) {
        List<Field> fields = new ArrayList<>();
        for (JsonNode definition : definitions) {
            String name = definition.path("name").asText();
            String declared = definition.path("type").asText();
            String type = declared.replace("[]", "");
            JsonNode members = definition.path("fields");
            for (JsonNode struct : commonStructs) {
                if (struct.path("name").asText().equals(type)) {
                    members = struct.path("fields");
                }
            }
            fields.add(new Field(
                    Character.toLowerCase(name.charAt(0)) + name.substring(1),
                    type,
                    declared.startsWith("[]"),
                    fields(members, commonStructs),
                    definition));
        }
        return List.copyOf(fields);
    }
}
