package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.protobuf.Protos.decode;
import static io.jofka.node.registry.protobuf.Protos.descriptor;
import static io.jofka.node.registry.protobuf.Protos.encode;
import static io.jofka.node.registry.protobuf.Protos.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.jofka.api.sim.Seeds;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random schemas and values, judged by DynamicMessage and JsonFormat. */
class ProtobufRandomTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().alwaysPrintFieldsWithNoPresence();

    private interface Trial {
        void run(Random random, RandomProtos protos) throws IOException;
    }

    private static void forSeeds(int usual, Trial trial) {
        Seeds.of(usual).forEach(seed -> {
            var random = new Random(seed * 0x9e3779b97f4a7c15L);
            try {
                trial.run(random, new RandomProtos(random));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static ParsedSchema parsed(FileDescriptor file) {
        return schema(Protos.base64(file.toProto()));
    }

    private static byte[] indexed(Descriptor type, ByteString message) {
        return ByteString.copyFrom(new byte[] {2, (byte) (2 * type.getIndex())})
                .concat(message)
                .toByteArray();
    }

    private static void assertSameJson(ParsedSchema schema, Descriptor type, ByteString message) throws IOException {
        assertThat(
                MAPPER.readTree(decode(schema, indexed(type, message)).replace('\'', '"')),
                is(MAPPER.readTree(PRINTER.print(DynamicMessage.parseFrom(type, message)))));
    }

    @Test
    void valuesRoundTrip() {
        forSeeds(100, (random, protos) -> {
            FileDescriptor file = protos.file();
            ParsedSchema schema = parsed(file);
            assertThat(schema(schema.text()).canonical(), is(schema.canonical()));
            for (Descriptor type : file.getMessageTypes()) {
                // Concatenation repeats fields, merges messages and switches oneofs.
                ByteString bytes = protos.message(type, 3)
                        .toByteString()
                        .concat(
                                random.nextBoolean()
                                        ? ByteString.EMPTY
                                        : protos.message(type, 3).toByteString());
                Protos.check(schema, indexed(type, bytes));
                assertSameJson(schema, type, bytes);
                byte[] data = encode(schema, decode(schema, indexed(type, bytes)), type.getName(), false);
                ByteString encoded = ByteString.copyFrom(data).substring(type.getIndex() == 0 ? 1 : 2);
                assertThat(DynamicMessage.parseFrom(type, encoded), is(DynamicMessage.parseFrom(type, bytes)));
                encode(schema, schema.example(type.getName()), type.getName(), false);
            }
        });
    }

    @Test
    void damagedDataPassesTheCheckOnlyIfTheLibraryReadsAllOfIt() {
        forSeeds(50, (random, protos) -> {
            FileDescriptor file = protos.file();
            ParsedSchema schema = parsed(file);
            Descriptor type = file.getMessageTypes().getFirst();
            for (int i = 0; i < 30; i++) {
                ByteString valid = protos.message(type, 2).toByteString();
                ByteString bytes = damaged(valid, random);
                boolean decodes = accepts(() -> decode(schema, indexed(type, bytes)));
                if (accepts(() -> Protos.check(schema, indexed(type, bytes)))) {
                    assertThat(decodes, is(true));
                    assertThat(
                            DynamicMessage.parseFrom(type, bytes)
                                    .getUnknownFields()
                                    .getSerializedSize(),
                            is(0));
                }
                String json = damaged(ByteString.copyFromUtf8(decode(schema, indexed(type, valid))), random)
                        .toStringUtf8();
                if (accepts(() -> encode(schema, json))) {
                    assertSameJson(
                            schema,
                            type,
                            ByteString.copyFrom(encode(schema, json)).substring(1));
                }
            }
        });
    }

    @Test
    void aDamagedSchemaIsRejectedOrSurvivesStorage() {
        ByteString text = ByteString.copyFromUtf8(ProtobufSchemaTest.RICH);
        ByteString binary = descriptor(schema(ProtobufSchemaTest.RICH)).toByteString();
        forSeeds(300, (random, _) -> {
            String source = random.nextBoolean()
                    ? damaged(text, random).toStringUtf8()
                    : Base64.getEncoder().encodeToString(damaged(binary, random).toByteArray());
            if (accepts(() -> schema(source))) {
                ParsedSchema accepted = schema(source);
                assertThat(schema(accepted.text()).canonical(), is(accepted.canonical()));
            }
        });
    }

    private static ByteString damaged(ByteString original, Random random) {
        byte[] bytes = original.isEmpty() ? new byte[1] : original.toByteArray();
        int at = random.nextInt(bytes.length);
        bytes[at] = random.nextBoolean()
                ? bytes[random.nextInt(bytes.length)]
                : (byte) (bytes[at] ^ (1 << random.nextInt(8)));
        return ByteString.copyFrom(bytes, 0, random.nextInt(8) == 0 ? at : bytes.length);
    }

    private static boolean accepts(Runnable action) {
        try {
            action.run();
            return true;
        } catch (InvalidValue | InvalidSchema e) {
            return false;
        }
    }

    @Test
    void compatibleIsNeverRefutedByAValue() {
        forSeeds(60, (_, protos) -> {
            FileDescriptor writer = protos.file();
            for (int compatible = 0; compatible < 4; ) {
                FileDescriptor reader = protos.changedFile();
                if (!reader.toProto().equals(writer.toProto())
                        && parsed(reader)
                                .incompatibilities(parsed(writer), true, false)
                                .isEmpty()) {
                    compatible++;
                    for (int i = 0; i < 30; i++) {
                        Message written =
                                protos.message(writer.getMessageTypes().get(i % 3), 2);
                        assertNothingLost(
                                written,
                                DynamicMessage.parseFrom(
                                        reader.getMessageTypes().get(i % 3), written.toByteString()));
                    }
                }
                writer = reader;
            }
        });
    }

    /** Every field that both declare arrives, except for values that a proto2 enum lacks. */
    private static void assertNothingLost(Message written, Message read) {
        written.getAllFields().forEach((field, value) -> {
            FieldDescriptor same = read.getDescriptorForType().findFieldByNumber(field.getNumber());
            if (same == null
                    || (same.getJavaType() == JavaType.ENUM
                            && same.getEnumType().isClosed())) {
                return;
            }
            assertThat(field.getFullName(), !read.getUnknownFields().hasField(field.getNumber()));
            assertThat(field.getFullName(), !same.hasPresence() || read.hasField(same));
            if (same.getJavaType() == field.getJavaType()
                    && same.isRepeated() == field.isRepeated()
                    && !field.toProto().hasTypeName()) {
                assertThat(field.getFullName(), read.getField(same), is(value));
            }
        });
    }
}
