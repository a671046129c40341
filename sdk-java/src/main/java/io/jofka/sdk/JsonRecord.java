package io.jofka.sdk;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a record that a node has sent as JSON with {@code format=base64}. */
final class JsonRecord {
    private JsonRecord() {}

    static <K, V> ConsumerRecord<K, V> read(
            String topic, Map<String, @Nullable Object> members, Serde<K> keys, Serde<V> values) {
        List<Header> headers = new ArrayList<>(0);
        if (members.get("headers") instanceof List<?> all) {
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
        return new ConsumerRecord<>(
                topic,
                (int) number(members, "partition"),
                number(members, "offset"),
                number(members, "timestampMs"),
                deserialize(keys, base64(members, "keyBase64")),
                deserialize(values, base64(members, "valueBase64")),
                headers);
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
