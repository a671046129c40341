package io.jofka.node.records.search;

import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recognizes a JSON object or array whatever its spacing, escapes and order of members. */
public final class JsonKey {
    private static final int MAX_DEPTH = 64;
    private static final int MAX_BYTES = 64 << 10;
    private static final long ESCAPED = -1;

    private final @Nullable Object wanted;
    private final long checksum;

    public JsonKey(byte[] text) {
        wanted = parse(text, 0, text.length);
        checksum = checksum(text, 0, text.length);
    }

    public boolean matches(byte[] bytes, int from, int to) {
        if (wanted == null || from >= to || (bytes[from] != '{' && bytes[from] != '[')) {
            return false;
        }
        long other = checksum(bytes, from, to);
        return (other == checksum || other == ESCAPED || checksum == ESCAPED) && wanted.equals(parse(bytes, from, to));
    }

    /** Ignores order and spaces. It rules out most keys without parsing them. */
    private static long checksum(byte[] bytes, int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            long one = bytes[i] & 0xff;
            if (one == '\\') {
                return ESCAPED;
            }
            sum += one > ' ' ? one * one * one : 0;
        }
        return sum;
    }

    private static @Nullable Object parse(byte[] bytes, int from, int to) {
        return to - from <= MAX_BYTES && JsonText.isObjectOrArray(bytes, from, to, MAX_DEPTH)
                ? tryParse(bytes, from, to)
                : null;
    }

    private static @Nullable Object tryParse(byte[] bytes, int from, int to) {
        try {
            return value(new JsonScanner(bytes, from, to, MAX_DEPTH), bytes);
        } catch (JsonFault invalidEscape) {
            return null;
        }
    }

    private static Object value(JsonScanner json, byte[] bytes) {
        if (json.take('{')) {
            Map<String, Object> members = new HashMap<>();
            for (boolean more = !json.take('}'); more; more = json.more('}')) {
                json.name();
                members.put(JsonText.string(json.text()), value(json, bytes));
            }
            return members;
        } else if (json.take('[')) {
            List<Object> elements = new ArrayList<>();
            for (boolean more = !json.take(']'); more; more = json.more(']')) {
                elements.add(value(json, bytes));
            }
            return elements;
        } else if (json.peek() == '"') {
            json.string();
            return JsonText.string(json.text());
        }
        json.value();
        return ByteBuffer.wrap(bytes, json.tokenStart(), json.tokenLength());
    }
}
