package io.jofka.sdk.json;

import java.lang.reflect.RecordComponent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes maps, iterables, records, strings, numbers, booleans and null as JSON. Null members of records are left out,
 * as the contract requires. Those of maps are written, since null has a meaning there. Not thread-safe.
 */
final class JsonWriter {
    private final StringBuilder out = new StringBuilder(256);

    static String write(@Nullable Object value) {
        JsonWriter writer = new JsonWriter();
        writer.value(value);
        return writer.out.toString();
    }

    private void value(@Nullable Object value) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof Map<?, ?> map) {
            String comma = "{";
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                member(comma, String.valueOf(entry.getKey()), entry.getValue());
                comma = ",";
            }
            out.append(map.isEmpty() ? "{}" : "}");
        } else if (value instanceof Iterable<?> items) {
            out.append('[');
            String comma = "";
            for (Object item : items) {
                out.append(comma);
                value(item);
                comma = ",";
            }
            out.append(']');
        } else if (value instanceof Record whole) {
            fields(whole);
        } else {
            string(value.toString());
        }
    }

    private void fields(Record whole) {
        String comma = "{";
        for (RecordComponent component : whole.getClass().getRecordComponents()) {
            Object value = Records.get(component, whole);
            if (value != null) {
                member(comma, component.getName(), value);
                comma = ",";
            }
        }
        out.append(comma.equals("{") ? "{}" : "}");
    }

    private void member(String comma, String name, @Nullable Object value) {
        out.append(comma);
        string(name);
        out.append(':');
        value(value);
    }

    private void string(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < ' ') {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }
}
