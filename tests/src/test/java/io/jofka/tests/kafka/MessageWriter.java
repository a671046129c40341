package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.kafka.MessageSpec.Field;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** Encodes a message from JSON. Missing fields get their default; fields that the version lacks are left out. */
final class MessageWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final int version;
    private final boolean flexible;

    private MessageWriter(int version, boolean flexible) {
        this.version = version;
        this.flexible = flexible;
    }

    static byte[] write(String message, int version, JsonNode value) {
        MessageSpec spec = MessageSpec.of(message);
        MessageWriter writer = new MessageWriter(version, spec.flexible().contains(version));
        writer.struct(spec.fields(), value);
        return writer.out.toByteArray();
    }

    /** The bytes for text, for {@code {hex: "00ff"}}, or for a message with its version in front. */
    static byte[] bytes(JsonNode value) {
        if (value.isTextual()) {
            return value.asText().getBytes(StandardCharsets.UTF_8);
        }
        if (value.has("hex")) {
            return HexFormat.of().parseHex(value.path("hex").asText());
        }
        ObjectNode fields = value.deepCopy();
        String message = fields.remove("message").asText();
        int version = fields.remove("version").asInt();
        MessageWriter writer = new MessageWriter(version, false);
        writer.integer(version, 2);
        writer.out.writeBytes(write(message, version, fields));
        return writer.out.toByteArray();
    }

    private void struct(List<Field> fields, JsonNode value) {
        List<String> names = fields.stream().map(Field::name).toList();
        if (!value.isObject() || !value.propertyStream().allMatch(given -> names.contains(given.getKey()))) {
            throw new IllegalArgumentException("the fields are " + names + ", not those of " + Json.text(value));
        }
        for (Field field : fields) {
            if (field.isIn("versions", version) && !field.isIn("taggedVersions", version)) {
                field(field, value.has(field.name()) ? value.get(field.name()) : field.defaultValue());
            }
        }
        if (!flexible) {
            return;
        }
        List<Field> tagged = fields.stream()
                .filter(field -> field.isIn("taggedVersions", version) && value.has(field.name()))
                .sorted(Comparator.comparingInt(
                        field -> field.definition().path("tag").asInt()))
                .toList();
        varint(tagged.size());
        for (Field field : tagged) {
            MessageWriter inner = new MessageWriter(version, true);
            inner.field(field, value.get(field.name()));
            varint(field.definition().path("tag").asInt());
            varint(inner.out.size());
            out.writeBytes(inner.out.toByteArray());
        }
    }

    private void field(Field field, JsonNode value) {
        boolean compact = field.isCompact(flexible, version);
        if (field.array()) {
            expect(value.isArray() || value.isNull(), field, value);
            length(value.isNull() ? -1 : value.size(), 4, compact);
            value.forEach(element -> value(field, element, compact));
        } else if (field.isStruct() && field.isIn("nullableVersions", version)) {
            integer(value.isNull() ? -1 : 1, 1);
            if (!value.isNull()) {
                struct(field.fields(), value);
            }
        } else {
            value(field, value, compact);
        }
    }

    private void value(Field field, JsonNode value, boolean compact) {
        switch (field.type()) {
            case "bool" -> {
                expect(value.isBoolean(), field, value);
                integer(value.asBoolean() ? 1 : 0, 1);
            }
            case "int8", "int16", "uint16", "int32", "int64" -> {
                expect(value.isIntegralNumber(), field, value);
                integer(value.asLong(), Integer.parseInt(field.type().replaceAll("\\D", "")) / 8);
            }
            case "float64" -> integer(Double.doubleToLongBits(value.asDouble()), 8);
            case "uuid" -> {
                Uuid id = Uuid.fromString(value.asText());
                integer(id.getMostSignificantBits(), 8);
                integer(id.getLeastSignificantBits(), 8);
            }
            case "string", "bytes", "records" -> {
                expect(!field.type().equals("string") || value.isTextual() || value.isNull(), field, value);
                byte[] bytes = value.isNull() ? new byte[0] : value.isArray() ? BatchJson.write(value) : bytes(value);
                length(value.isNull() ? -1 : bytes.length, field.type().equals("string") ? 2 : 4, compact);
                out.writeBytes(bytes);
            }
            default -> struct(field.fields(), value);
        }
    }

    private static void expect(boolean fits, Field field, JsonNode value) {
        if (!fits) {
            throw new IllegalArgumentException(field.name() + " has the type "
                    + field.definition().path("type").asText() + ", but the value " + Json.text(value));
        }
    }

    private void length(int length, int size, boolean compact) {
        if (compact) {
            varint(length + 1);
        } else {
            integer(length, size);
        }
    }

    private void integer(long value, int size) {
        for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) {
            out.write((int) (value >> shift));
        }
    }

    private void varint(int value) {
        int rest = value;
        for (; (rest & ~0x7f) != 0; rest >>>= 7) {
            out.write((rest & 0x7f) | 0x80);
        }
        out.write(rest);
    }
}
