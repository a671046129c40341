package io.jofka.sdk;

import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a record that a node has sent as JSON. */
final class JsonRecord {
    private JsonRecord() {}

    /** Reads a record of {@code format=auto} from its members as they are written, so that no number is rounded. */
    static <K, V> ConsumerRecord<K, V> readPlain(
            String topic, Map<String, String> members, Serde<K> keys, Serde<V> values) {
        List<Header> headers = headers(Json.value(members.getOrDefault("headers", "[]")));
        // with such a header, plain JSON that is sent again would be taken for encoded data
        for (String part : List.of("key", "value")) {
            headers.removeIf(header -> isDecoded(members, part) && header.name().equals("__" + part + "_schema_id"));
        }
        return new ConsumerRecord<>(
                topic,
                (int) rawNumber(members, "partition"),
                rawNumber(members, "offset"),
                rawNumber(members, "timestampMs"),
                deserialize(keys, plain(members, "key")),
                deserialize(values, plain(members, "value")),
                headers);
    }

    private static boolean isDecoded(Map<String, String> members, String part) {
        return members.containsKey(part + "SchemaId") && !members.containsKey(part + "Base64");
    }

    /** A decoded value is JSON. Other strings, including decoded keys, are their text. */
    private static byte @Nullable [] plain(Map<String, String> members, String part) {
        if (members.containsKey(part + "Base64")) {
            return Base64.getDecoder().decode(rawText(members, part + "Base64"));
        }
        String json = members.getOrDefault(part, "null");
        boolean isDecoded = isDecoded(members, part);
        if (json.equals("null") && !isDecoded) {
            return null;
        }
        boolean isText = json.startsWith("\"") && (!isDecoded || part.equals("key"));
        return (isText ? rawText(members, part) : json).getBytes(StandardCharsets.UTF_8);
    }

    static long rawNumber(Map<String, String> members, String name) {
        return Json.value(members.getOrDefault(name, "null")) instanceof Long number ? number : -1;
    }

    static String rawText(Map<String, String> members, String name) {
        return Json.value(members.getOrDefault(name, "null")) instanceof String text ? text : "";
    }

    static List<Map<String, String>> rawObjects(Map<String, String> members, String name) {
        return Json.rawItems(members.getOrDefault(name, "[]")).stream()
                .map(Json::rawMembers)
                .toList();
    }

    /** Reads a record of {@code format=base64}. */
    static FetchedRecord stored(String topic, Map<String, @Nullable Object> members) {
        return RecordReader.fetched(new ConsumerRecord<>(
                topic,
                (int) number(members, "partition"),
                number(members, "offset"),
                number(members, "timestampMs"),
                base64(members, "keyBase64"),
                base64(members, "valueBase64"),
                headers(members.get("headers"))));
    }

    private static List<Header> headers(@Nullable Object parsed) {
        List<Header> headers = new ArrayList<>(0);
        if (parsed instanceof List<?> all) {
            for (Object one : all) {
                Map<String, @Nullable Object> header = Json.members(one);
                Object text = header.get("value");
                headers.add(new Header(
                        String.valueOf(header.get("name")),
                        text == null
                                ? base64(header, "valueBase64")
                                : text.toString().getBytes(StandardCharsets.UTF_8)));
            }
        }
        return headers;
    }

    static long number(Map<String, @Nullable Object> members, String name) {
        return members.get(name) instanceof Long number ? number : -1;
    }

    private static byte @Nullable [] base64(Map<String, @Nullable Object> members, String name) {
        return members.get(name) instanceof String text ? Base64.getDecoder().decode(text) : null;
    }

    private static <T> @Nullable T deserialize(Serde<T> serde, byte @Nullable [] bytes) {
        try {
            return bytes == null ? null : serde.fromBytes(ByteBuffer.wrap(bytes));
        } catch (RuntimeException e) {
            throw new DataException("Cannot deserialize a record: " + e.getMessage(), e);
        }
    }
}
