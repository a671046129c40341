package io.jofka.node.registry.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.Locale;

/** Reads and prints the scalar values of options and defaults. */
final class ProtoLiterals {
    private ProtoLiterals() {}

    /** The text of a string literal that {@link ProtoText} has turned into bytes. */
    static String text(String literal) {
        return new String(literal.getBytes(ISO_8859_1), UTF_8);
    }

    /** @throws IllegalArgumentException if the field cannot have this value */
    static Object parse(FieldDescriptor field, String literal) {
        Object value;
        try {
            value = switch (field.getType()) {
                case INT32, SINT32, SFIXED32 -> Integer.parseInt(literal);
                case UINT32, FIXED32 -> Integer.parseUnsignedInt(literal);
                case INT64, SINT64, SFIXED64 -> Long.parseLong(literal);
                case UINT64, FIXED64 -> Long.parseUnsignedLong(literal);
                case FLOAT -> Float.parseFloat(javaNumber(literal));
                case DOUBLE -> Double.parseDouble(javaNumber(literal));
                case BOOL -> literal.matches("[tT]rue|[fF]alse") ? Boolean.valueOf(literal) : null;
                case STRING -> text(literal);
                case BYTES -> ByteString.copyFrom(literal, ISO_8859_1);
                case ENUM ->
                    literal.matches("-?\\d+")
                            ? field.getEnumType().findValueByNumber(Integer.parseInt(literal))
                            : field.getEnumType().findValueByName(literal);
                case MESSAGE, GROUP -> null;
            };
        } catch (NumberFormatException e) {
            value = null;
        }
        if (value == null) {
            throw new IllegalArgumentException(
                    "%.80s is not a value of type %s.".formatted(literal, Symbols.typeName(field)));
        }
        return value;
    }

    private static String javaNumber(String literal) {
        return literal.replaceFirst("(?i)inf(inity)?", "Infinity").replace("nan", "NaN");
    }

    static String print(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            case FLOAT, DOUBLE -> value.toString().toLowerCase(Locale.ROOT).replaceFirst("inity|\\.0(?!\\d)", "");
            case STRING -> quote((String) value);
            case BYTES -> '"' + TextFormat.escapeBytes((ByteString) value) + '"';
            default -> value.toString();
        };
    }

    /** A default as descriptors hold it. */
    static String defaultValue(FieldDescriptor field, String literal) {
        try {
            return switch (parse(field, literal)) {
                case String text -> text;
                case ByteString bytes -> TextFormat.escapeBytes(bytes);
                case Object other -> print(field, other);
            };
        } catch (IllegalArgumentException e) {
            throw new InvalidSchema(field.getFullName() + ": The default " + e.getMessage());
        }
    }

    static String quote(String text) {
        var out = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (c < ' ' || c == '"' || c == '\\') {
                out.append(TextFormat.escapeBytes(new byte[] {(byte) c}));
            } else {
                out.append((char) c);
            }
        });
        return out.append('"').toString();
    }
}
