package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.Arrays;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/** Checks and encodes the defaults of one schema. They are in the specification's notation, not in plain JSON. */
final class AvroDefaults {
    private static final int MAX_TOTAL = 4 << 20;

    private final AvroOutput out = new AvroOutput(0, MAX_TOTAL);
    private int bytes;

    /** The size of all defaults so far. */
    int bytes() {
        return bytes;
    }

    /** @param strict whether an invalid default is an error; otherwise the field has none */
    void encode(AvroType record, boolean strict) {
        for (int i = 0; i < record.children.length; i++) {
            JsonNode value = declared(record, i);
            try {
                if (value == null) {
                    continue;
                }
                if (!write(record.children[i], value, 0)) {
                    throw new InvalidValue(
                            "Expected " + record.children[i] + ", found " + AvroText.shorten(value.toString()) + ".");
                }
                out.countSteps(out.length());
                bytes += out.length();
                record.defaults[i] = out.removeTail(0);
                record.defaultsAsDigits.set(i, isDecimalAsDigits(record.children[i], value));
            } catch (InvalidValue invalid) {
                if (strict) {
                    throw new InvalidSchema("Invalid default for field "
                            + AvroText.shorten(record.name() + "." + record.names.get(i)) + ". " + invalid.rule());
                }
                out.removeTail(0);
            }
        }
    }

    private static boolean isDecimalAsDigits(AvroType type, JsonNode value) {
        return value.isTextual()
                && value.textValue().matches("-?\\d+([.,]\\d+)?")
                && type.branches().stream()
                        .filter(branch -> branch.kind != Schema.Type.NULL)
                        .limit(1)
                        .anyMatch(branch -> branch.logical instanceof AvroDecimal);
    }

    private static @Nullable JsonNode declared(AvroType record, int field) {
        return Accessor.defaultValue(record.schema.getFields().get(field));
    }

    /** Returns false, possibly after writing a part, if the value does not have the type. */
    private boolean write(AvroType type, JsonNode value, int depth) {
        out.countSteps(value.isTextual() ? 1 + value.textValue().length() : 1);
        return switch (type.kind) {
            case NULL -> value.isNull();
            case BOOLEAN -> when(value.isBoolean(), () -> out.repeat(value.booleanValue() ? 1 : 0, 1));
            case INT -> when(value.isInt(), () -> out.number(value.intValue()));
            case LONG -> when(value.isInt() || value.isLong(), () -> out.number(value.longValue()));
            case FLOAT, DOUBLE -> when(value.isNumber(), () -> out.real(type, value.doubleValue()));
            case STRING ->
                when(value.isTextual(), () -> out.bytes(type, value.textValue().getBytes(UTF_8)));
            case BYTES ->
                when(value.isTextual(), () -> out.bytes(type, value.textValue().getBytes(ISO_8859_1)));
            case FIXED ->
                when(value.isTextual(), () -> {
                    // Avro's readers also pad or cut a default to the size.
                    out.countSteps(type.schema.getFixedSize());
                    out.bytes(type, Arrays.copyOf(value.textValue().getBytes(ISO_8859_1), type.schema.getFixedSize()));
                });
            case ENUM ->
                when(
                        value.isTextual() && type.indexOf(value.textValue()) >= 0,
                        () -> out.number(type.indexOf(value.textValue())));
            case ARRAY -> value.isArray() && items(type, value, AvroInput.nextDepth(depth));
            case MAP -> value.isObject() && items(type, value, AvroInput.nextDepth(depth));
            case RECORD -> value.isObject() && fields(type, value, AvroInput.nextDepth(depth));
            case UNION -> firstBranch(type, value, depth);
        };
    }

    private static boolean when(boolean valid, Runnable write) {
        if (valid) {
            write.run();
        }
        return valid;
    }

    private boolean items(AvroType type, JsonNode value, int depth) {
        int start = out.length();
        var keys = value.fieldNames();
        for (JsonNode item : value) {
            if (keys.hasNext()) {
                byte[] key = keys.next().getBytes(UTF_8);
                out.countSteps(key.length);
                out.bytes(type, key);
            }
            if (!write(type.children[0], item, depth)) {
                return false;
            }
        }
        out.endItems(start, value.size());
        return true;
    }

    private boolean fields(AvroType type, JsonNode value, int depth) {
        for (int i = 0; i < type.children.length; i++) {
            JsonNode field = value.has(type.names.get(i)) ? value.get(type.names.get(i)) : declared(type, i);
            if (field == null || !write(type.children[i], field, depth)) {
                return false;
            }
        }
        return true;
    }

    private boolean firstBranch(AvroType type, JsonNode value, int depth) {
        int start = out.length();
        for (int i = 0; i < type.children.length; i++) {
            out.number(i);
            if (write(type.children[i], value, depth)) {
                return true;
            }
            out.removeTail(start);
        }
        return false;
    }
}
