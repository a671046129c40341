package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.TopicSchema;
import io.jofka.api.model.TopicSchemas;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the body of a request that has the node encode records. */
record TypedRequest(TopicSchemas schemas, JsonEncoding encoding) {
    /** @throws ProblemException with the pointer that a node would use, if a record is not JSON */
    ByteBuffer body(List<ProducerRecord<byte[], byte[]>> records) {
        List<String> items = new ArrayList<>();
        for (ProducerRecord<byte[], byte[]> record : records) {
            String pointer = "/records/" + items.size() + "/";
            Map<String, String> members = new LinkedHashMap<>();
            members.put(
                    "headers",
                    Json.text(
                            record.headers().stream().map(TypedRequest::header).toList()));
            put(members, "partition", record.partition());
            put(
                    members,
                    "timestampMs",
                    record.timestamp() == null ? null : record.timestamp().toEpochMilli());
            putPart(members, "key", record.key(), record.headers(), pointer);
            putPart(members, "value", record.value(), record.headers(), pointer);
            if (record.value() == null) {
                members.put("value", "null");
            } else if (members.containsKey("value")) {
                put(members, "valueSchemaId", encoding.schemaId());
                put(members, "valueMessage", encoding.message());
            }
            items.add(members.entrySet().stream()
                    .map(member -> '"' + member.getKey() + "\":" + member.getValue())
                    .collect(Collectors.joining(",", "{", "}")));
        }
        return ByteBuffer.wrap(("{\"records\":[" + String.join(",", items) + "]}").getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a key or value names a schema, in its first bytes or in a header. */
    static boolean namesSchema(String part, byte @Nullable [] bytes, List<Header> headers) {
        return bytes != null
                && (SchemaSerde.prefixBytes(ByteBuffer.wrap(bytes)) > 0
                        || headers.stream().anyMatch(header -> header.name().equals("__" + part + "_schema_id")));
    }

    private static Map<String, String> header(Header header) {
        byte[] value = header.value();
        return value == null
                ? Map.of("name", header.name())
                : Map.of(
                        "name",
                        header.name(),
                        "valueBase64",
                        Base64.getEncoder().encodeToString(value));
    }

    private static void put(Map<String, String> members, String name, @Nullable Object value) {
        if (value != null) {
            members.put(name, Json.text(value));
        }
    }

    private void putPart(
            Map<String, String> members, String part, byte @Nullable [] bytes, List<Header> headers, String pointer) {
        if (bytes == null) {
            return;
        }
        boolean isKey = part.equals("key");
        TopicSchema schema = isKey ? schemas.key() : schemas.value();
        boolean isTyped =
                !schema.validation().equals("off") || schema.id() != null || (!isKey && encoding.schemaId() != null);
        if (!isTyped || encoding.input() == JsonEncoding.Input.STORED || namesSchema(part, bytes, headers)) {
            put(members, part + "Base64", Base64.getEncoder().encodeToString(bytes));
            return;
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            members.put(part, isKey ? key(text, schema) : json(text));
        } catch (CharacterCodingException e) {
            throw invalid(pointer + part, "The " + part + " is not UTF-8.");
        } catch (DataException e) {
            throw invalid(pointer + part, String.valueOf(e.getMessage()));
        }
    }

    /** A key such as 17 is a string if its schema has strings. */
    private static String key(String text, TopicSchema schema) {
        try {
            return String.valueOf(schema.exampleJson()).startsWith("\"") ? Json.text(text) : json(text);
        } catch (DataException notJson) {
            return Json.text(text);
        }
    }

    /** Anything but one JSON value would change the structure of the request. */
    private static String json(String text) {
        Json.value(text);
        return text;
    }

    private static ProblemException invalid(String pointer, String detail) {
        Fault fault = Fault.INVALID_RECORD;
        return new ProblemException(Problems.read(Map.of(
                "status",
                (long) fault.status(),
                "code",
                fault.name(),
                "detail",
                detail,
                "errors",
                List.of(Map.of("pointer", pointer, "code", fault.name(), "detail", detail)))));
    }
}
