package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A record as a line of JSON, with the members of the REST contract. Objects and arrays are included as stored, other
 * text as a string, other bytes as base64. {@link #read} restores exactly the bytes that were passed to {@link #of}.
 */
final class JsonLine {
    private static final Base64.Encoder BASE64 = Base64.getEncoder();

    static final String AS_VALUES = "to store each object as a value, use --format values";

    private static final List<String> MEMBERS = List.of(
            "key",
            "keyBase64",
            "value",
            "valueBase64",
            "headers",
            "partition",
            "timestamp",
            "timestampMs",
            "topic",
            "offset");
    private static final List<String> OF_KCAT =
            List.of("key", "payload", "headers", "partition", "ts", "tstype", "broker", "topic", "offset");

    private JsonLine() {}

    static byte[] of(ConsumerRecord<byte[], byte[]> record) {
        Map<String, Object> head = new LinkedHashMap<>();
        head.put("topic", record.topic());
        head.put("partition", record.partition());
        head.put("offset", record.offset());
        head.put("timestampMs", record.timestampMs());
        if (!record.headers().isEmpty()) {
            head.put("headers", record.headers().stream().map(JsonLine::header).toList());
        }
        StringBuilder line = new StringBuilder(new String(Json.write(head), StandardCharsets.UTF_8));
        line.setLength(line.length() - 1);
        add(line, "key", record.key());
        add(line, "value", record.value());
        return line.append("}\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    static Map<String, Object> header(Header header) {
        byte[] value = header.value();
        if (value == null) {
            return Map.of("name", header.name());
        }
        String text = text(value);
        Map<String, Object> members = new LinkedHashMap<>(Map.of("name", header.name()));
        members.put(text == null ? "valueBase64" : "value", text == null ? BASE64.encodeToString(value) : text);
        return members;
    }

    private static void add(StringBuilder line, String name, byte @Nullable [] bytes) {
        if (bytes == null) {
            return;
        }
        String text = text(bytes);
        line.append(",\"").append(name).append(text == null ? "Base64\":" : "\":");
        if (text == null) {
            line.append('"').append(BASE64.encodeToString(bytes)).append('"');
        } else if (isTree(text)) {
            line.append(text);
        } else {
            line.append(new String(Json.write(text), StandardCharsets.UTF_8));
        }
    }

    /** Whether the text can be included as stored. Surrounding spaces and line breaks would be lost. */
    private static boolean isTree(String text) {
        boolean isBare = text.startsWith("{") ? text.endsWith("}") : text.startsWith("[") && text.endsWith("]");
        if (!isBare || text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0) {
            return false;
        }
        try {
            Json.members(text.getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (DataException e) {
            return false;
        }
    }

    static @Nullable String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** Reads a record of {@link #of}, of REST or of kcat. */
    static RecordInput.InputRecord read(String topic, Map<String, String> members) {
        if (members.containsKey("valueTruncated") || members.containsKey("unreadable")) {
            throw new IllegalArgumentException("the dump does not have the whole record");
        }
        Usage.rejectIf(
                members.containsKey("keySchemaId") || members.containsKey("valueSchemaId"),
                "the dump has decoded records instead of their bytes; read it with format=base64, or post it to REST as NDJSON");
        boolean ofKcat = members.containsKey("payload") && members.containsKey("offset");
        requireKnown(members, ofKcat ? OF_KCAT : MEMBERS, "a record", "; " + AS_VALUES);
        long partition = number(members, "partition", Integer.MAX_VALUE);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic,
                partition < 0 ? null : (int) partition,
                time(members, ofKcat ? "ts" : "timestampMs"),
                bytes(members, "key"),
                bytes(members, ofKcat ? "payload" : "value"),
                headers(members.get("headers")));
        return new RecordInput.InputRecord(
                record, members.containsKey("offset") ? string(members.getOrDefault("topic", "\"\"")) : null);
    }

    private static void requireKnown(Map<String, String> members, List<String> known, String what, String advice) {
        members.keySet().stream()
                .filter(name -> !known.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("unknown member '" + name + "'; " + what + " can have "
                            + String.join(", ", known) + advice);
                });
    }

    private static void requireOne(Map<String, String> members, String name, String other) {
        if (members.containsKey(name) && members.containsKey(other)) {
            throw new IllegalArgumentException("only one of '" + name + "' and '" + other + "' may be given");
        }
    }

    private static @Nullable Instant time(Map<String, String> members, String inMs) {
        requireOne(members, "timestamp", inMs);
        String json = members.getOrDefault("timestamp", "null");
        if (!json.equals("null")) {
            return time(json.startsWith("\"") ? string(json) : json);
        }
        long ms = number(members, inMs, Long.MAX_VALUE);
        return ms < 0 ? null : Instant.ofEpochMilli(ms);
    }

    static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "'timestamp' must be a time such as 2026-01-31T08:00:00Z, not " + text, e);
        }
    }

    /** Returns -1 if the member is absent, null or negative, like the time of a record without one. */
    private static long number(Map<String, String> members, String name, long most) {
        String json = members.getOrDefault(name, "null");
        if (json.equals("null") || json.matches("-[0-9]+")) {
            return -1;
        }
        if (!json.matches("[0-9]{1,18}") || Long.parseLong(json) > most) {
            throw new IllegalArgumentException("'" + name + "' must be an integer, not " + json);
        }
        return Long.parseLong(json);
    }

    private static byte @Nullable [] bytes(Map<String, String> members, String name) {
        requireOne(members, name, name + "Base64");
        String base64 = members.getOrDefault(name + "Base64", "null");
        if (!base64.equals("null")) {
            try {
                return Base64.getDecoder().decode(string(base64));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("'" + name + "Base64' is not Base64: " + e.getMessage(), e);
            }
        }
        return text(members.getOrDefault(name, "null"));
    }

    /** The text of a string, other JSON as it is written, or null for null. */
    static byte @Nullable [] text(String json) {
        return json.equals("null")
                ? null
                : (json.startsWith("\"") ? string(json) : JsonSplitter.oneLine(json)).getBytes(StandardCharsets.UTF_8);
    }

    /** Objects with a name and a value, names and values in turn as kcat prints them, or the members of an object. */
    static List<Header> headers(@Nullable String json) {
        if (json == null || json.equals("null")) {
            return List.of();
        }
        if (json.startsWith("{")) {
            return Json.rawMembers(json).entrySet().stream()
                    .map(member -> new Header(member.getKey(), text(member.getValue())))
                    .toList();
        }
        List<String> items = Json.rawItems(json);
        if (!json.startsWith("[") || (json.matches("(?s)\\[\\s*\".*") && items.size() % 2 != 0)) {
            throw new IllegalArgumentException(
                    "'headers' must be an array of objects with name and value, not " + json);
        }
        if (items.isEmpty() || !items.getFirst().startsWith("\"")) {
            return items.stream().map(JsonLine::members).map(JsonLine::header).toList();
        }
        return IntStream.range(0, items.size() / 2)
                .mapToObj(i -> new Header(string(items.get(2 * i)), text(items.get(2 * i + 1))))
                .toList();
    }

    private static Header header(Map<String, String> members) {
        requireKnown(members, List.of("name", "key", "value", "valueBase64"), "a header", "");
        requireOne(members, "name", "key");
        String name = members.getOrDefault("name", members.get("key"));
        if (name == null) {
            throw new IllegalArgumentException("a header has no name");
        }
        return new Header(string(name), bytes(members, "value"));
    }

    static Map<String, String> members(String json) {
        Map<String, String> members = Json.rawMembers(json);
        if (members.isEmpty() && !json.stripLeading().startsWith("{")) {
            throw new IllegalArgumentException("expected a JSON object, for example {\"key\":\"a\",\"value\":1}; "
                    + AS_VALUES.replace("object", "element"));
        }
        return members;
    }

    private static String string(String json) {
        if (Json.value(json) instanceof String text) {
            Usage.rejectIf(
                    text.codePoints().anyMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE),
                    "a string has half of a surrogate pair, which UTF-8 cannot store");
            return text;
        }
        throw new IllegalArgumentException(json + " is not a string");
    }
}
