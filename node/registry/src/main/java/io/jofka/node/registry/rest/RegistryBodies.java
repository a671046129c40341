package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.jofka.node.registry.catalog.Attachments;
import io.jofka.node.registry.catalog.SchemaRequest;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import io.jofka.node.rest.Parameters;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the members of request bodies. Null counts as absent. */
final class RegistryBodies {
    private RegistryBodies() {}

    static SchemaRequest schema(RegistryCall call) {
        return schema(call::subject, call.body(), SchemaRights::requireVersion);
    }

    static SchemaRequest schema(Supplier<String> subject, JsonNode body, SchemaRequest.ReadRights rights) {
        if (!body.path("schemaTagsToAdd").isEmpty()
                || !body.path("schemaTagsToRemove").isEmpty()) {
            throw RegistryError.notPermitted(
                    "'schemaTagsToAdd' and 'schemaTagsToRemove' are not supported. Write the tags in the schema or in 'metadata'.");
        }
        String type = text(body, "schemaType").filter(given -> !given.isEmpty()).orElse("AVRO");
        if (Stream.of(SchemaType.values()).noneMatch(known -> known.name().equals(type))) {
            throw RegistryError.invalidSchema(
                    "'schemaType' must be AVRO, PROTOBUF or JSON, not '" + Parameters.abbreviate(type) + "'.");
        }
        StoredSchema.Builder schema = StoredSchema.newBuilder()
                .setType(type)
                .setText(ByteString.copyFromUtf8(
                        text(body, "schema").filter(text -> !text.isBlank()).orElse("")))
                .addAllReferences(references(body));
        text(body, "guid")
                .filter(given -> !given.isEmpty())
                .ifPresent(given -> schema.setGuid(guid(given).orElseThrow(() -> invalidMember("guid", "a UUID"))));
        StoredVersion.Builder version = StoredVersion.newBuilder()
                .setId(Math.max(0, integer(body, "id").orElse(0)))
                .setNumber(Math.max(0, integer(body, "version").orElse(0)))
                .setDeleted(flag(body, "deleted").orElse(false))
                .setWithdrawn(flag(body, "withdrawn").orElse(false)
                        && flag(body, "deleted").orElse(false));
        integer(body, "parentVersion").ifPresent(parent -> version.setParent(Math.max(0, parent)));
        return new SchemaRequest(
                subject.get(),
                schema.build(),
                version.build(),
                attachment(body, "metadata"),
                attachment(body, "ruleSet"),
                rights);
    }

    private static List<StoredReference> references(JsonNode body) {
        Map<String, StoredReference> byName = new LinkedHashMap<>();
        member(body, "references", JsonNode::isArray, "an array")
                .ifPresent(list -> list.forEach(item -> {
                    Supplier<RegistryError> incomplete =
                            () -> RegistryError.invalidSchema("each reference needs a 'name' and a 'subject' of 1 to "
                                    + RegistryCall.MAX_NAME + " characters, and a 'version'.");
                    StoredReference reference = StoredReference.newBuilder()
                            .setName(text(item, "name")
                                    .filter(RegistryCall::isName)
                                    .orElseThrow(incomplete))
                            .setSubject(text(item, "subject")
                                    .filter(RegistryCall::isName)
                                    .orElseThrow(incomplete))
                            .setVersion(integer(item, "version").orElseThrow(incomplete))
                            .build();
                    if (!byName.computeIfAbsent(reference.getName(), _ -> reference)
                            .equals(reference)) {
                        throw RegistryError.invalidSchema(
                                "two references have the name '" + reference.getName() + "'.");
                    }
                }));
        return List.copyOf(byName.values());
    }

    /** Checks the types of the members of a {@code SchemaImport}. */
    static void requireImport(JsonNode body) {
        Predicate<JsonNode> objects =
                list -> list.isArray() && list.valueStream().allMatch(JsonNode::isObject);
        var _ = member(body, "versions", objects, "a list of objects");
        var _ = member(body, "settings", objects, "a list of objects");
        var _ = member(body, "deletedIds", RegistryBodies::isStrings, "a list of strings");
        var _ = integer(body, "maxId");
    }

    static Optional<String> guid(String text) {
        try {
            return Optional.of(UUID.fromString(text).toString()).filter(text::equalsIgnoreCase);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Checks the members that clients decode, since one bad version would break all of them. */
    static Optional<String> attachment(JsonNode body, String name) {
        return member(body, name, JsonNode::isObject, "an object").map(value -> {
            stringMap(value, "properties");
            member(
                    value,
                    "tags",
                    node -> node.isObject() && node.valueStream().allMatch(RegistryBodies::isStrings),
                    "an object of string arrays");
            member(value, "sensitive", RegistryBodies::isStrings, "an array of strings");
            RuleSetValidation.check(value);
            return Attachments.text((ObjectNode) value);
        });
    }

    /** Checks that a member is an object of scalars, and turns these into strings. */
    static void stringMap(JsonNode body, String name) {
        member(
                body,
                name,
                node -> node.isObject() && node.valueStream().allMatch(JsonNode::isValueNode),
                "an object of strings");
        if (body.get(name) instanceof ObjectNode map) {
            map.removeNulls()
                    .properties()
                    .forEach(entry ->
                            entry.setValue(map.textNode(entry.getValue().asText())));
        }
    }

    static boolean isStrings(JsonNode node) {
        return node.isArray() && node.valueStream().allMatch(JsonNode::isTextual);
    }

    static Optional<String> text(JsonNode body, String name) {
        return member(
                        body,
                        name,
                        node -> node.isTextual()
                                && StandardCharsets.UTF_8.newEncoder().canEncode(node.asText()),
                        "a string of valid Unicode")
                .map(JsonNode::asText);
    }

    static Optional<Integer> integer(JsonNode body, String name) {
        return member(body, name, node -> RegistryCall.number(node.asText()).isPresent(), "a 32-bit integer")
                .flatMap(node -> RegistryCall.number(node.asText()));
    }

    static Optional<Boolean> flag(JsonNode body, String name) {
        return member(body, name, node -> Set.of("true", "false").contains(node.asText()), "true or false")
                .map(JsonNode::asBoolean);
    }

    static Optional<JsonNode> member(JsonNode body, String name, Predicate<JsonNode> valid, String expected) {
        Optional<JsonNode> member = Optional.ofNullable(body.get(name)).filter(node -> !node.isNull());
        if (member.isPresent() && !valid.test(member.get())) {
            throw invalidMember(name, expected);
        }
        return member;
    }

    static RegistryError invalidMember(String name, String expected) {
        return new RegistryError(422, "'" + name + "' must be " + expected + ".");
    }
}
