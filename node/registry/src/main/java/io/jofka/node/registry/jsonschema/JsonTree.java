package io.jofka.node.registry.jsonschema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads strict JSON into a tree whose numbers are exact and have one form: 1, 1.0 and 10e-1 are equal nodes. */
final class JsonTree {
    private static final int MAX_VALUES = 1 << 19;
    private static final int MAX_DIGITS = 1_000;
    private static final int LONG_DIGITS = 18;
    private static final int MAX_QUOTED = 200;

    private final byte[] bytes;
    private final JsonScanner json;
    private int values;

    private JsonTree(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.json = new JsonScanner(bytes, from, to, ParsedSchema.MAX_DEPTH);
    }

    static JsonNode read(byte[] bytes, int from, int to) {
        JsonTree tree = new JsonTree(bytes, from, to);
        try {
            JsonNode value = tree.value(0);
            tree.json.expectEnd();
            return value;
        } catch (JsonFault e) {
            throw malformed(e);
        }
    }

    static InvalidValue malformed(JsonFault fault) {
        return new InvalidValue("Invalid JSON at byte " + fault.position() + ": " + fault.getMessage() + ".");
    }

    /** The scanner's last string or member name. */
    static String text(JsonScanner json) {
        ByteBuffer text = json.text();
        return new String(text.array(), text.arrayOffset() + text.position(), text.remaining(), UTF_8);
    }

    private JsonNode value(int depth) {
        if (++values > MAX_VALUES) {
            throw new InvalidValue("A document may have at most " + MAX_VALUES + " values.");
        }
        int first = json.peek();
        if (first == '{' || first == '[') {
            if (depth == ParsedSchema.MAX_DEPTH) {
                throw new InvalidValue("The value is nested deeper than " + depth + " levels.");
            }
            json.expect((char) first);
            return first == '{' ? object(depth + 1) : array(depth + 1);
        }
        if (first == '"') {
            json.string();
            return TextNode.valueOf(text(json));
        }
        json.value();
        return switch (first) {
            case 't', 'f' -> BooleanNode.valueOf(first == 't');
            case 'n' -> NullNode.instance;
            default -> number(json.tokenStart(), json.tokenEnd());
        };
    }

    private JsonNode object(int depth) {
        ObjectNode object = new ObjectNode(JsonNodeFactory.instance, LinkedHashMap.newLinkedHashMap(3));
        for (boolean more = !json.take('}'); more; more = json.more('}')) {
            json.name();
            String name = text(json);
            try {
                if (object.replace(name, value(depth)) != null) {
                    throw new InvalidValue("The member appears twice.");
                }
            } catch (InvalidValue e) {
                throw e.within(name);
            }
        }
        return object;
    }

    private JsonNode array(int depth) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        for (boolean more = !json.take(']'); more; more = json.more(']')) {
            try {
                array.add(value(depth));
            } catch (InvalidValue e) {
                throw e.within(array.size());
            }
        }
        return array;
    }

    private JsonNode number(int from, int to) {
        if (JsonText.isWholeNumber(bytes, from, to)) {
            return LongNode.valueOf(JsonText.wholeNumber(bytes, from, to));
        }
        try {
            BigDecimal number =
                    to - from > MAX_DIGITS ? null : new BigDecimal(new String(bytes, from, to - from, UTF_8));
            if (number == null || Math.abs(number.precision() - 1L - number.scale()) > MAX_DIGITS) {
                throw outOfRange();
            }
            return number(number);
        } catch (NumberFormatException e) {
            throw outOfRange();
        }
    }

    private static InvalidValue outOfRange() {
        return new InvalidValue("A number may have at most " + MAX_DIGITS + " characters, and an exponent from -"
                + MAX_DIGITS + " to " + MAX_DIGITS + ".");
    }

    static JsonNode number(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() <= 0 && stripped.precision() - stripped.scale() <= LONG_DIGITS
                ? LongNode.valueOf(stripped.longValue())
                : DecimalNode.valueOf(stripped);
    }

    /** JSON with sorted members. Fingerprints depend on it, so no library writes it. */
    static String canonical(JsonNode value) {
        return canonical(value, new StringBuilder()).toString();
    }

    private static StringBuilder canonical(JsonNode value, StringBuilder out) {
        String separator = "";
        if (value.isObject()) {
            out.append('{');
            for (var member :
                    value.propertyStream().sorted(Map.Entry.comparingByKey()).toList()) {
                canonical(
                        member.getValue(),
                        quote(member.getKey(), out.append(separator)).append(':'));
                separator = ",";
            }
            return out.append('}');
        }
        if (value.isArray()) {
            out.append('[');
            for (JsonNode item : value) {
                canonical(item, out.append(separator));
                separator = ",";
            }
            return out.append(']');
        }
        return value.isTextual() ? quote(value.textValue(), out) : out.append(value.asText());
    }

    private static StringBuilder quote(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ') {
                out.append(c < 16 ? "\\u000" : "\\u00").append(Integer.toHexString(c));
            } else {
                out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return out.append('"');
    }

    /** Copies valid JSON without the white space between its tokens. */
    static void compact(byte[] json, int from, int to, JsonOut out) {
        boolean quoted = false;
        int start = from;
        for (int at = from; at < to; at += json[at] == '\\' ? 2 : 1) {
            if (json[at] == '"') {
                quoted = !quoted;
            } else if (!quoted && json[at] <= ' ') {
                out.raw(json, start, at);
                start = at + 1;
            }
        }
        out.raw(json, start, to);
    }

    /** Shortens a user's text for a message. */
    static String abbreviate(Object value) {
        String text = value.toString();
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
    }
}
