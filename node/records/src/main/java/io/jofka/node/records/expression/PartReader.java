package io.jofka.node.records.expression;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.UnsignedLong;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.api.json.Utf8;
import io.jofka.node.rest.data.json.TextValues;
import io.jofka.node.rest.data.schema.JsonView;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts a key or value to CEL's types. Top-level fields that the expression does not name are only validated. */
final class PartReader {
    /** About the bytes of heap that a converted value takes. */
    static final int STEPS_PER_VALUE = 128;

    private static final int MAX_DEPTH = 512;

    private final @Nullable Set<String> fields;
    private final String[] names;
    private final byte[][] utf8Names;

    private record Input(byte[] bytes, boolean isDecoded, Evaluation evaluation) {
        /** See {@link JsonView#marksUnions}. */
        boolean isAtUnion(JsonScanner json) {
            return isDecoded && json.peek() == '{' && bytes[json.position() + 1] == ' ';
        }
    }

    /** @param fields null for all */
    PartReader(@Nullable Set<String> fields) {
        this.fields = fields;
        names = fields == null ? new String[0] : fields.toArray(String[]::new);
        utf8Names = Arrays.stream(names).map(name -> name.getBytes(UTF_8)).toArray(byte[][]::new);
    }

    @Nullable
    Set<String> fields() {
        return fields;
    }

    Object read(@Nullable ByteBuffer stored, @Nullable ByteBuffer decoded, Evaluation evaluation) {
        ByteBuffer source = decoded == null ? stored : decoded;
        if (source == null) {
            return NullValue.NULL_VALUE;
        }
        ByteBuffer data = withArray(source);
        JsonScanner json = scanner(data);
        return decoded == null && json.peek() != '{' && json.peek() != '['
                ? textOrBytes(data)
                : document(data, json, decoded != null, evaluation);
    }

    /** Any JSON value in an array; other data is text or bytes. */
    Object json(ByteBuffer data, boolean isDecoded, Evaluation evaluation) {
        return document(data, scanner(data), isDecoded, evaluation);
    }

    private static JsonScanner scanner(ByteBuffer data) {
        int from = data.arrayOffset() + data.position();
        JsonScanner json = new JsonScanner(data.array(), from, from + data.remaining(), MAX_DEPTH);
        json.allowUnpairedSurrogates();
        return json;
    }

    @SuppressWarnings("ByteBufferBackingArray") // the scanner has the array offset
    private Object document(ByteBuffer data, JsonScanner json, boolean isDecoded, Evaluation evaluation) {
        try {
            Input input = new Input(data.array(), isDecoded, evaluation);
            Object value = fields != null && !input.isAtUnion(json) && json.take('{')
                    ? namedMembers(json, input)
                    : value(json, input, 0);
            json.expectEnd();
            return value;
        } catch (JsonFault notJson) {
            return textOrBytes(data);
        }
    }

    static Object textOrBytes(@Nullable ByteBuffer source) {
        if (source == null) {
            return NullValue.NULL_VALUE;
        }
        ByteBuffer data = withArray(source);
        int from = data.arrayOffset() + data.position();
        int to = from + data.remaining();
        return Utf8.isValid(data.array(), from, to)
                ? text(data)
                : CelByteString.of(Arrays.copyOfRange(data.array(), from, to));
    }

    private static ByteBuffer withArray(ByteBuffer data) {
        return data.hasArray()
                ? data
                : ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip();
    }

    private static String text(ByteBuffer utf8) {
        int from = utf8.arrayOffset() + utf8.position();
        return new String(utf8.array(), from, utf8.remaining(), UTF_8);
    }

    private Object value(JsonScanner json, Input input, int depth) {
        input.evaluation.spend(STEPS_PER_VALUE);
        int first = json.peek();
        if (first == '"') {
            json.string();
            return text(json.text());
        }
        if (first == '{' || first == '[') {
            if (depth == MAX_DEPTH) {
                throw new JsonFault("nested too deeply", json.position());
            }
            boolean isUnion = input.isAtUnion(json);
            json.expect((char) first);
            if (isUnion) {
                json.name();
                UnionValue union = new UnionValue(text(json.text()), value(json, input, depth + 1));
                json.expect('}');
                return union;
            }
            return first == '{' ? members(json, input, depth) : elements(json, input, depth);
        }
        json.value();
        return switch (first) {
            case 't' -> true;
            case 'f' -> false;
            case 'n' -> NullValue.NULL_VALUE;
            default -> number(input.bytes, json.tokenStart(), json.tokenEnd());
        };
    }

    private Object members(JsonScanner json, Input input, int depth) {
        Map<String, Object> members = new LinkedHashMap<>(4);
        for (boolean more = !json.take('}'); more; more = json.more('}')) {
            json.name();
            members.put(text(json.text()), value(json, input, depth + 1));
        }
        return members;
    }

    private Object namedMembers(JsonScanner json, Input input) {
        input.evaluation.spend(STEPS_PER_VALUE);
        @Nullable Object[] values = new Object[names.length];
        for (boolean more = !json.take('}'); more; more = json.more('}')) {
            json.name();
            int field = indexOfName(json);
            if (field < 0) {
                json.value();
            } else {
                values[field] = value(json, input, 1);
            }
        }
        return new NamedFields(names, values);
    }

    private int indexOfName(JsonScanner json) {
        for (int i = 0; i < utf8Names.length; i++) {
            if (json.textEquals(utf8Names[i])) {
                return i;
            }
        }
        return -1;
    }

    private Object elements(JsonScanner json, Input input, int depth) {
        List<Object> elements = new ArrayList<>();
        for (boolean more = !json.take(']'); more; more = json.more(']')) {
            elements.add(value(json, input, depth + 1));
        }
        return elements;
    }

    /** All numbers stay exact; a double prints up to 15 digits as they were written. */
    private static Object number(byte[] bytes, int from, int to) {
        if (JsonText.isWholeNumber(bytes, from, to)) {
            return JsonText.wholeNumber(bytes, from, to);
        }
        double real = JsonText.realNumber(bytes, from, to) + 0.0; // CEL takes -0.0 for less than the int 0
        return to - from <= 16 && Double.isFinite(real) ? (Object) real : longNumber(bytes, from, to, real);
    }

    private static Object longNumber(byte[] bytes, int from, int to, double real) {
        String text = new String(bytes, from, to - from, ISO_8859_1);
        if (text.length() <= 20 && text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0) {
            BigInteger whole = new BigInteger(text);
            if (whole.bitLength() < Long.SIZE) {
                return whole.longValue();
            }
            if (whole.bitLength() == Long.SIZE && whole.signum() > 0) {
                return UnsignedLong.valueOf(whole);
            }
        }
        BigDecimal exact = TextValues.decimal(text);
        return exact == null ? (Object) real : Decimals.narrow(exact);
    }
}
