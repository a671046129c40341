package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.registry.avro.AvroUnion.Shape;
import io.jofka.node.registry.format.CsvCell;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.LargeNumbers;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Encodes plain JSON, or Avro's own JSON encoding, in one pass. The caller checks the result, which covers defaults and the range of times. */
final class JsonToAvro {
    /** From September 2001 to 2100. A number in another unit, or a date without separators, is outside this range. */
    private static final double MIN_EPOCH_SECONDS = 1e9;

    private static final double MAX_EPOCH_SECONDS = 4.1e9;
    private static final Pattern LONG = Pattern.compile("-?(0|[1-9]\\d*)");
    private static final Pattern DECIMAL = Pattern.compile(LONG + "(\\.\\d+)?([eE][+-]?\\d+)?");

    /** Each level can have the wrapper of a union. */
    static final int MAX_JSON_DEPTH = 2 * ParsedSchema.MAX_DEPTH + 1;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private final byte[] bytes;
    private final int end;
    private final JsonScanner json;
    private final AvroOutput out;
    private final boolean coerce;
    private final boolean isStandard;

    JsonToAvro(byte[] bytes, int from, int to, AvroOutput out, boolean coerce) {
        this(bytes, from, to, out, coerce, false);
    }

    /** For Avro's own encoding: every union but null has a wrapper, bytes are characters, and logical types have no form of their own. */
    static JsonToAvro ofStandardJson(byte[] bytes, int from, int to, AvroOutput out) {
        return new JsonToAvro(bytes, from, to, out, false, true);
    }

    private JsonToAvro(byte[] bytes, int from, int to, AvroOutput out, boolean coerce, boolean isStandard) {
        this.isStandard = isStandard;
        this.bytes = bytes;
        this.end = to;
        this.json = JsonScanner.ofBody(bytes, from, to, MAX_JSON_DEPTH);
        this.out = out;
        this.coerce = coerce;
    }

    /** The last string or member name. */
    static String text(JsonScanner json) {
        ByteBuffer utf8 = json.text();
        return new String(utf8.array(), utf8.arrayOffset() + utf8.position(), utf8.remaining(), UTF_8);
    }

    void document(AvroType type, int depth) {
        member(type, null, depth);
        json.expectEnd();
    }

    /** A value that may be a CSV cell. */
    private void member(AvroType type, byte @Nullable [] defaultData, int depth) {
        if (coerce && depth <= 1 && defaultData != null && json.peek() == 'n' && !has(type, Schema.Type.NULL)) {
            json.value();
            out.raw(defaultData, 0, defaultData.length);
            return;
        }
        if (!coerce
                || depth > 1
                || json.peek() != '"'
                || has(type, Schema.Type.STRING)
                || has(type, Schema.Type.BYTES)) {
            value(type, depth);
            return;
        }
        json.string();
        String cell = text(json);
        if (cell.isEmpty() && defaultData != null) {
            out.raw(defaultData, 0, defaultData.length);
            return;
        }
        if (cell.isEmpty() && !has(type, Schema.Type.NULL)) {
            throw missing();
        }
        if (type.branches().stream()
                .anyMatch(branch -> branch.kind == Schema.Type.INT || branch.kind == Schema.Type.LONG)) {
            CsvCell.checkInteger(cell);
        }
        if ((has(type, Schema.Type.FLOAT) || has(type, Schema.Type.DOUBLE)) && !has(type, Schema.Type.LONG)) {
            CsvCell.checkFloat(cell, !has(type, Schema.Type.DOUBLE));
        }
        for (AvroType branch : type.branches()) {
            if (branch.logical instanceof AvroDecimal decimal) {
                CsvCell.checkDecimal(cell, decimal.scale());
            }
        }
        byte[] content = (cell.isEmpty() ? "null" : CsvCell.asJson(cell)).getBytes(UTF_8);
        boolean isText = (!cell.isEmpty() && has(type, Schema.Type.FIXED))
                || type.branches().stream()
                        .anyMatch(branch -> branch.kind == Schema.Type.ENUM && branch.indexOf(cell) >= 0);

        boolean isDate = !cell.isEmpty()
                && type.branches().stream()
                        .anyMatch(branch -> branch.logical instanceof AvroTime time && needsText(time, cell));
        if (!isText && !isDate && JsonText.isJson(content, 0, content.length, MAX_JSON_DEPTH)) {
            new JsonToAvro(content, 0, content.length, out, false).document(type, depth);
        } else {
            new JsonToAvro(bytes, json.tokenStart() - 1, json.position(), out, false).document(type, depth);
        }
    }

    /** Files have times such as 46053, 20260131, 1230 and epoch seconds, none of which is the number that Avro stores. */
    private static boolean needsText(AvroTime time, String cell) {
        if (time.form() == AvroTime.Form.DATE || time.form() == AvroTime.Form.TIME) {
            return true;
        } else if (!DECIMAL.matcher(cell.strip()).matches()) {
            return false;
        }
        double seconds = Double.parseDouble(cell) / time.unitsPerSecond();
        return seconds < MIN_EPOCH_SECONDS || seconds > MAX_EPOCH_SECONDS;
    }

    private static boolean has(AvroType type, Schema.Type kind) {
        return type.branches().stream().anyMatch(branch -> branch.kind == kind && branch.logical == null);
    }

    private void value(AvroType type, int depth) {
        Shape found = Shape.startingWith(json.peek());
        if (type.kind == Schema.Type.UNION) {
            union(type, found, depth);
        } else if (found == Shape.NUMBER && type.logical instanceof AvroTime) {
            integer(type);
        } else if (found == Shape.STRING && (type.kind == Schema.Type.FLOAT || type.kind == Schema.Type.DOUBLE)) {
            String text = string();
            if (!NOT_FINITE.contains(text)) {
                throw mismatch(type, '"' + text + '"');
            }
            out.real(type, Double.parseDouble(text));
        } else if (isStandard) {
            if (found != Shape.of(type.kind)) {
                throw mismatch(type, found);
            }
            plain(type, depth);
        } else if (found == Shape.STRING && type.isLongOrDecimal()) {
            quotedNumber(type);
        } else if (found != Shape.of(type)) {
            throw mismatch(type, found);
        } else if (type.logical != null) {
            type.logical.write(type, found == Shape.STRING ? string() : literal(), out);
        } else {
            plain(type, depth);
        }
    }

    private void plain(AvroType type, int depth) {
        switch (type.kind) {
            case BOOLEAN -> {
                json.value();
                out.littleEndian(bytes[json.tokenStart()] == 't' ? 1 : 0, 1);
            }
            case INT, LONG -> integer(type);
            case FLOAT, DOUBLE -> {
                json.value();
                double value = type.kind == Schema.Type.FLOAT
                        ? Float.parseFloat(token())
                        : JsonText.realNumber(bytes, json.tokenStart(), json.tokenEnd());
                if (Double.isInfinite(value)) {
                    throw new InvalidValue("The number is out of range for a " + type + ".");
                }
                out.real(type, value);
            }
            case STRING -> {
                json.string();
                out.string(json.text());
            }
            case BYTES, FIXED -> {
                try {
                    out.bytes(
                            type,
                            isStandard
                                    ? characterCodes(string())
                                    : Base64.getDecoder().decode(string()));
                } catch (IllegalArgumentException notBase64) {
                    throw new InvalidValue("Expected bytes in base64.");
                }
            }
            case ENUM -> {
                int symbol = type.indexOf(string());
                if (symbol < 0) {
                    throw new InvalidValue("Expected one of the symbols " + AvroText.list(type.names) + ".");
                }
                out.number(symbol);
            }
            case RECORD -> record(type, AvroInput.nextDepth(depth));
            case ARRAY, MAP -> items(type, AvroInput.nextDepth(depth));
            default -> json.value(); // null has no data
        }
    }

    private static byte[] characterCodes(String text) {
        if (text.chars().anyMatch(code -> code > 0xff)) {
            throw new InvalidValue("Expected bytes: a string of the characters U+0000 to U+00FF.");
        }
        return text.getBytes(ISO_8859_1);
    }

    private String string() {
        json.string();
        return text(json);
    }

    private String literal() {
        json.value();
        return token();
    }

    private String token() {
        return new String(bytes, json.tokenStart(), json.tokenLength(), ISO_8859_1);
    }

    private void integer(AvroType type) {
        json.value();
        boolean small = type.kind == Schema.Type.INT;
        try {
            long value = JsonText.isWholeNumber(bytes, json.tokenStart(), json.tokenEnd())
                    ? JsonText.wholeNumber(bytes, json.tokenStart(), json.tokenEnd())
                    : exactLong(token());
            out.number(small ? Math.toIntExact(value) : value);
        } catch (ArithmeticException inexact) {
            throw outOfRange(type);
        }
    }

    private static long exactLong(String token) {
        BigDecimal number = AvroDecimal.parse(token);
        long value = number.longValueExact();
        if (LargeNumbers.isRoundedInteger(token, number)) {
            throw InvalidValue.roundedInteger();
        }
        return value;
    }

    private void quotedNumber(AvroType type) {
        String text = string();
        if (!(type.logical == null ? LONG : DECIMAL).matcher(text).matches()) {
            throw mismatch(type, '"' + text + '"');
        }
        if (type.logical != null) {
            type.logical.write(type, text, out);
            return;
        }
        try {
            out.number(Long.parseLong(text));
        } catch (NumberFormatException overflow) {
            throw outOfRange(type);
        }
    }

    private static InvalidValue outOfRange(AvroType type) {
        int bits = type.kind == Schema.Type.INT ? Integer.SIZE : Long.SIZE;
        return new InvalidValue("Expected " + type + ": a whole number that fits in " + bits + " bits.");
    }

    /** Writes the fields as they come, and rearranges them if that is not the order of the schema. */
    private void record(AvroType type, int depth) {
        out.countSteps(type.children.length);
        int origin = out.length();
        int[] starts = new int[type.children.length];
        int[] ends = new int[starts.length];
        Arrays.fill(starts, -1);
        boolean ordered = true;
        int next = 0;
        String unknown = null;
        json.expect('{');
        for (boolean more = !json.take('}'); more; more = json.more('}')) {
            int field = field(type, next);
            if (field < 0) {
                unknown = text(json);
                if (!isStandard) {
                    throw unknownField(type, unknown);
                }
                json.value();
                continue;
            }
            ordered &= field == next;
            next = field + 1;
            try {
                if (starts[field] >= 0) {
                    throw new InvalidValue("The field appears twice.");
                }
                starts[field] = out.length() - origin;
                member(
                        type.children[field],
                        coerce && !type.defaultsAsDigits.get(field) ? type.defaults[field] : null,
                        depth);
                ends[field] = out.length() - origin;
            } catch (InvalidValue invalid) {
                throw invalid.within(AvroText.shorten(type.names.get(field)));
            }
        }
        if (ordered && next == starts.length) {
            return;
        }
        // Avro's own decoder skips an unknown field only if none is missing. Otherwise, it may be misspelled.
        if (unknown != null && Arrays.stream(starts).anyMatch(start -> start < 0)) {
            throw unknownField(type, unknown);
        }
        byte[] given = out.removeTail(ordered ? out.length() : origin);
        for (int field = ordered ? next : 0; field < starts.length; field++) {
            byte[] defaultData = starts[field] >= 0 ? null : type.plainDefault(field);
            if (starts[field] >= 0) {
                out.raw(given, starts[field], ends[field]);
            } else if (defaultData != null) {
                out.raw(defaultData, 0, defaultData.length);
            } else {
                throw missing().within(AvroText.shorten(type.names.get(field)));
            }
        }
    }

    /** Reads the name of a member. Returns a negative number if the record has no such field. */
    private int field(AvroType record, int likely) {
        json.name();
        if (likely < record.labels.length
                && Arrays.equals(
                        record.labels[likely],
                        1,
                        record.labels[likely].length - 1,
                        bytes,
                        json.tokenStart(),
                        json.tokenEnd())) {
            return likely;
        }
        return record.indexOf(text(json));
    }

    private static InvalidValue unknownField(AvroType record, String name) {
        return new InvalidValue("Unknown field; " + record + " has the fields [" + AvroText.list(record.names) + "].")
                .within(AvroText.shorten(name));
    }

    private void items(AvroType type, int depth) {
        boolean map = type.kind == Schema.Type.MAP;
        char close = map ? '}' : ']';
        int start = out.length();
        int count = 0;
        json.expect(map ? '{' : '[');
        for (boolean more = !json.take(close); more; more = json.more(close)) {
            ByteBuffer key = null;
            if (map) {
                json.name();
                key = json.text();
                out.string(key);
            }
            try {
                if (map) {
                    member(type.children[0], null, depth);
                } else {
                    value(type.children[0], depth);
                }
            } catch (InvalidValue invalid) {
                throw invalid.within(key == null ? count : AvroText.shorten(JsonText.string(key)));
            }
            count++;
        }
        out.endItems(start, count);
    }

    private void union(AvroType type, Shape found, int depth) {
        if (isStandard && found != Shape.NULL) {
            int named = type.union().branchOfFirstMember(bytes, json.position(), end);
            if (named == AvroUnion.NONE) {
                throw new InvalidValue(
                        "Expected a union: write {\"BRANCH\":value} with one of " + AvroText.list(type.names) + ".");
            }
            wrapper(type, named, depth);
            return;
        }
        int branch = found == Shape.OBJECT ? type.union().branchOfWrapper(bytes, json.position(), end) : AvroUnion.NONE;
        if (branch != AvroUnion.NONE) {
            wrapper(type, branch, depth);
            return;
        }
        branch = type.union().branchForShape(found);
        if (branch == AvroUnion.NONE) {
            throw mismatch(type, found);
        }
        if (branch == AvroUnion.SEVERAL) {
            throw new InvalidValue("Several branches of the union accept " + found.description
                    + ". Write {\"BRANCH\":value} with one of " + AvroText.list(type.names) + ".");
        }
        out.number(branch);
        value(type.children[branch], depth);
    }

    private void wrapper(AvroType type, int branch, int depth) {
        json.expect('{');
        json.name();
        out.number(branch);
        try {
            value(type.children[branch], depth);
        } catch (InvalidValue invalid) {
            throw invalid.within(AvroText.shorten(type.names.get(branch)));
        }
        if (json.more('}')) {
            throw new InvalidValue("An object that names a branch of a union must have no other member.");
        }
    }

    private static InvalidValue missing() {
        return new InvalidValue("The field is required: it is missing and has no default.");
    }

    private InvalidValue mismatch(AvroType type, Shape found) {
        if (found == Shape.STRING) {
            return mismatch(type, '"' + string() + '"');
        }
        json.value();
        return mismatch(type, found.description);
    }

    private static InvalidValue mismatch(AvroType type, String found) {
        return new InvalidValue("Expected " + type + ", found " + AvroText.shorten(found) + ".");
    }
}
