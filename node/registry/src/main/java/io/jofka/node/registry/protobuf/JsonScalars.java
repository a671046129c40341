package io.jofka.node.registry.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.LargeNumbers;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts scalars between JSON and their bits or bytes on the wire. */
final class JsonScalars {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,500}+(\\.\\d{1,500}+)?([eE][+-]?\\d{1,3})?");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final int NAMES_IN_ERRORS = 20;

    private JsonScalars() {}

    static void print(Field field, long bits, boolean longsAsNumbers, JsonOut out) {
        switch (field.type) {
            case BOOL -> out.ascii(bits == 0 ? "false" : "true");
            case FLOAT -> printReal(Float.toString(Float.intBitsToFloat((int) bits)), out);
            case DOUBLE -> printReal(Double.toString(Double.longBitsToDouble(bits)), out);
            case ENUM -> {
                EnumValueDescriptor value = field.descriptor.getEnumType().findValueByNumber((int) bits);
                if (value == null) {
                    out.number(decode(field, bits));
                } else if (field.nullValue) {
                    out.ascii("null");
                } else {
                    out.raw('"').ascii(value.getName()).raw('"');
                }
            }
            case INT64, SINT64, SFIXED64, UINT64, FIXED64 -> {
                String quote = longsAsNumbers ? "" : "\"";
                out.ascii(quote).ascii(keyText(field, bits)).ascii(quote);
            }
            default -> out.number(decode(field, bits));
        }
    }

    private static void printReal(String text, JsonOut out) {
        if (Character.isDigit(text.charAt(text.length() - 1))) {
            out.ascii(text);
        } else {
            out.string(text);
        }
    }

    /** An integer or bool as text. */
    static String keyText(Field field, long bits) {
        return switch (field.type) {
            case BOOL -> Boolean.toString(bits != 0);
            case UINT64, FIXED64 -> Long.toUnsignedString(bits);
            default -> Long.toString(decode(field, bits));
        };
    }

    private static long decode(Field field, long bits) {
        return switch (field.type) {
            case INT32, SFIXED32, ENUM -> (int) bits;
            case UINT32, FIXED32 -> bits & 0xffffffffL;
            case SINT32 -> CodedInputStream.decodeZigZag32((int) bits);
            case SINT64 -> CodedInputStream.decodeZigZag64(bits);
            default -> bits;
        };
    }

    /** The bits of a number, bool or enum. */
    static long bits(Field field, JsonToken token, String text) {
        if (field.type == FieldDescriptor.Type.BOOL) {
            expect(token.isBoolean(), "true or false", token);
            return token == JsonToken.VALUE_TRUE ? 1 : 0;
        }
        if (field.type == FieldDescriptor.Type.ENUM) {
            return field.nullValue && token == JsonToken.VALUE_NULL ? 0 : enumNumber(field, token, text);
        }
        boolean real = field.type == FieldDescriptor.Type.FLOAT || field.type == FieldDescriptor.Type.DOUBLE;
        expect(
                token.isNumeric() || NUMBER.matcher(text).matches() || (real && NOT_FINITE.contains(text)),
                real ? "a number" : "an integer",
                token);
        if (!real) {
            return integer(field, token, text);
        }
        boolean single = field.type == FieldDescriptor.Type.FLOAT;
        double value = single ? Float.parseFloat(text) : Double.parseDouble(text);
        if (Double.isInfinite(value) && !NOT_FINITE.contains(text)) {
            throw outOfRange(field);
        }
        return single ? Float.floatToIntBits((float) value) : Double.doubleToLongBits(value);
    }

    static long keyBits(Field field, String key) {
        JsonToken token = switch (key) {
            case "true" -> JsonToken.VALUE_TRUE;
            case "false" -> JsonToken.VALUE_FALSE;
            default -> JsonToken.VALUE_STRING;
        };
        try {
            return bits(field, token, key);
        } catch (InvalidValue e) {
            throw new InvalidValue("The keys of this map must be of type " + Symbols.typeName(field.descriptor) + ".");
        }
    }

    static long enumNumber(Field field, JsonToken token, String text) {
        expect(token == JsonToken.VALUE_STRING || token.isNumeric(), "the name or number of an enum value", token);
        EnumDescriptor type = field.descriptor.getEnumType();
        EnumValueDescriptor value = type.findValueByName(text);
        if (value != null) {
            return value.getNumber();
        }
        if (!NUMBER.matcher(text).matches()) {
            throw new InvalidValue("Expected a value of the enum %s: %s."
                    .formatted(type.getFullName(), formatChoices(type.getValues(), EnumValueDescriptor::getName)));
        }
        long number = integer(field, token, text);
        field.checkEnum((int) number);
        return number;
    }

    private static long integer(Field field, JsonToken token, String text) {
        BigInteger value;
        if (token == JsonToken.VALUE_NUMBER_INT && text.length() < 19) {
            value = BigInteger.valueOf(Long.parseLong(text));
        } else if (NUMBER.matcher(text).matches()) {
            try {
                value = new BigDecimal(text).toBigIntegerExact();
            } catch (ArithmeticException e) {
                throw new InvalidValue("Expected an integer, but found a fraction.");
            }
        } else {
            throw outOfRange(field);
        }
        int width = field.type.getJavaType() == JavaType.LONG ? 64 : 32;
        boolean fits = switch (field.type) {
            case UINT32, FIXED32, UINT64, FIXED64 -> value.signum() >= 0 && value.bitLength() <= width;
            default -> value.bitLength() < width;
        };
        if (!fits) {
            throw outOfRange(field);
        }
        if (token == JsonToken.VALUE_NUMBER_FLOAT && LargeNumbers.isRoundedInteger(text, new BigDecimal(value))) {
            throw InvalidValue.roundedInteger();
        }
        boolean zigZag = field.type == FieldDescriptor.Type.SINT32 || field.type == FieldDescriptor.Type.SINT64;
        return zigZag ? CodedOutputStream.encodeZigZag64(value.longValue()) : value.longValue();
    }

    private static InvalidValue outOfRange(Field field) {
        return new InvalidValue("The number is out of range for " + Symbols.typeName(field.descriptor) + ".");
    }

    static byte[] utf8(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++))) {
                throw new InvalidValue("The string has an unpaired surrogate.");
            }
        }
        return text.getBytes(UTF_8);
    }

    static byte[] base64(String text) {
        try {
            return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException e) {
            throw new InvalidValue("Expected bytes in base64.");
        }
    }

    static void expect(boolean condition, String expected, JsonToken token) {
        if (!condition) {
            String found = switch (token) {
                case START_OBJECT -> "an object";
                case START_ARRAY -> "an array";
                case VALUE_STRING -> "a string";
                case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "a number";
                default -> token.asString();
            };
            throw new InvalidValue("Expected " + expected + ", but found " + found + ".");
        }
    }

    /** The first few choices, for an error message. */
    static <T> String formatChoices(List<T> choices, Function<T, String> name) {
        return choices.stream()
                .limit(NAMES_IN_ERRORS)
                .map(name)
                .collect(Collectors.joining(", ", "", choices.size() > NAMES_IN_ERRORS ? " and others" : ""));
    }
}
