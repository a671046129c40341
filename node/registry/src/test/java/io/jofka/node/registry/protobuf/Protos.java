package io.jofka.node.registry.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Short forms for tests. In JSON, apostrophes stand for quotation marks. */
final class Protos {
    private Protos() {}

    static ParsedSchema schema(String text, SchemaSource.Import... imports) {
        return ProtobufSchema.parse(new SchemaSource(text, List.of(imports), false));
    }

    static ParsedSchema proto3(String body, SchemaSource.Import... imports) {
        return schema("syntax = 'proto3'; " + body, imports);
    }

    static String rejection(String text, SchemaSource.Import... imports) {
        return String.valueOf(
                assertThrows(InvalidSchema.class, () -> schema(text, imports)).getMessage());
    }

    static String base64(Message message) {
        return Base64.getEncoder().encodeToString(message.toByteArray());
    }

    static FileDescriptorProto descriptor(ParsedSchema schema) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(schema.text("serialized")));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    static FileDescriptor link(FileDescriptorProto file, FileDescriptor... imports) {
        try {
            return FileDescriptor.buildFrom(file, imports);
        } catch (DescriptorValidationException e) {
            throw new AssertionError(e);
        }
    }

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    static byte[] encode(ParsedSchema schema, String json) {
        return encode(schema, json, null, false);
    }

    static byte[] encode(ParsedSchema schema, String json, @Nullable String message, boolean coerce) {
        byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
        byte[] data = schema.fromJson(padded(bytes), 3, 3 + bytes.length, message, coerce);
        try {
            check(schema, data);
        } catch (InvalidValue e) {
            throw new AssertionError("encoded, but invalid: " + json, e);
        }
        return data;
    }

    static void check(ParsedSchema schema, byte[] data) {
        schema.check(padded(data), 3, 3 + data.length);
    }

    static String decode(ParsedSchema schema, byte[] data) {
        return decode(schema, data, JsonView.PLAIN);
    }

    static String decode(ParsedSchema schema, byte[] data, JsonView view) {
        JsonOut out = new JsonOut(0).raw(',');
        schema.toJson(padded(data), 3, 3 + data.length, view, out);
        return new String(out.array(), 1, out.length() - 1, UTF_8).replace('"', '\'');
    }

    /** The pointer and the rule. */
    static String fault(Runnable action) {
        InvalidValue error = assertThrows(InvalidValue.class, action::run);
        return (error.pointer() + " " + error.rule()).strip();
    }

    private static byte[] padded(byte[] bytes) {
        byte[] padded = new byte[bytes.length + 12];
        System.arraycopy(bytes, 0, padded, 3, bytes.length);
        return padded;
    }
}
