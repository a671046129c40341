package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.kafka.MessageSpec.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** Decodes a message to JSON. Fields that the version lacks get their default. */
final class MessageReader {
    private final ByteBuffer in;
    private final int version;
    private final boolean flexible;

    private MessageReader(ByteBuffer in, int version, boolean flexible) {
        this.in = in;
        this.version = version;
        this.flexible = flexible;
    }

    static ObjectNode read(String message, int version, ByteBuffer in) {
        MessageSpec spec = MessageSpec.of(message);
        return new MessageReader(in, version, spec.flexible().contains(version)).struct(spec.fields());
    }

    /** Text if the bytes are printable, otherwise {@code {hex: "00ff"}}. */
    static JsonNode bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        return text.chars().allMatch(c -> c >= ' ' && c <= '~')
                ? Json.NODES.textNode(text)
                : Json.NODES.objectNode().put("hex", HexFormat.of().formatHex(bytes));
    }

    private ObjectNode struct(List<Field> fields) {
        ObjectNode struct = Json.NODES.objectNode();
        for (Field field : fields) {
            boolean present = field.isIn("versions", version) && !field.isIn("taggedVersions", version);
            struct.set(field.name(), present ? field(field) : field.defaultValue());
        }
        for (int tags = flexible ? varint() : 0; tags > 0; tags--) {
            int tag = varint();
            MessageReader inner = new MessageReader(take(varint()), version, true);
            Field field = fields.stream()
                    .filter(known -> known.isIn("taggedVersions", version)
                            && known.definition().path("tag").asInt() == tag)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("unknown tag " + tag + " after " + struct));
            struct.set(field.name(), inner.field(field));
        }
        return struct;
    }

    private JsonNode field(Field field) {
        boolean compact = field.isCompact(flexible, version);
        if (field.array()) {
            int length = compact ? varint() - 1 : in.getInt();
            ArrayNode array = Json.NODES.arrayNode();
            for (int i = 0; i < length; i++) {
                array.add(value(field, compact));
            }
            return length < 0 ? nullValue(field) : array;
        }
        if (field.isStruct() && field.isIn("nullableVersions", version) && in.get() < 0) {
            return Json.NODES.nullNode();
        }
        return value(field, compact);
    }

    private JsonNode value(Field field, boolean compact) {
        return switch (field.type()) {
            case "bool" -> Json.NODES.booleanNode(in.get() != 0);
            case "int8" -> Json.NODES.numberNode((long) in.get());
            case "int16" -> Json.NODES.numberNode((long) in.getShort());
            case "uint16" -> Json.NODES.numberNode((long) in.getChar());
            case "int32" -> Json.NODES.numberNode((long) in.getInt());
            case "int64" -> Json.NODES.numberNode(in.getLong());
            case "float64" -> Json.NODES.numberNode(in.getDouble());
            case "uuid" -> Json.NODES.textNode(new Uuid(in.getLong(), in.getLong()).toString());
            case "string" -> {
                int length = compact ? varint() - 1 : in.getShort();
                yield length < 0
                        ? nullValue(field)
                        : Json.NODES.textNode(
                                StandardCharsets.UTF_8.decode(take(length)).toString());
            }
            case "bytes", "records" -> {
                int length = compact ? varint() - 1 : in.getInt();
                if (length < 0) {
                    yield nullValue(field);
                }
                yield field.type().equals("bytes") ? bytes(take(length)) : BatchJson.read(take(length));
            }
            default -> struct(field.fields());
        };
    }

    private JsonNode nullValue(Field field) {
        if (!field.isIn("nullableVersions", version)) {
            throw new IllegalStateException(field.name() + " must not be null in version " + version);
        }
        return Json.NODES.nullNode();
    }

    private ByteBuffer take(int length) {
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    private int varint() {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
