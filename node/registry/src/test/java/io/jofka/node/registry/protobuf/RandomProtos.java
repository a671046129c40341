package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.protobuf.Protos.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Random descriptors and messages, built with the Protobuf library alone. */
final class RandomProtos {
    private static final int MESSAGES = 3;
    private static final int[] NUMBERS = {3, 1, 2, 16, 5000, 536_870_911};
    private static final List<String> KEYS = List.of(
            "STRING",
            "BOOL",
            "INT32",
            "UINT32",
            "SINT32",
            "FIXED32",
            "SFIXED32",
            "INT64",
            "UINT64",
            "SINT64",
            "FIXED64",
            "SFIXED64");
    private static final List<String> OTHERS =
            List.of("STRING", "BYTES", "FLOAT", "DOUBLE", "ENUM", "MESSAGE", "MESSAGE");

    private final Random random;
    private final Map<String, Integer> choices = new LinkedHashMap<>();

    RandomProtos(Random random) {
        this.random = random;
    }

    private int choose(String what, int options) {
        return choices.computeIfAbsent(what, _ -> random.nextInt(options));
    }

    /** The previous file with one choice made anew. */
    FileDescriptor changedFile() {
        choices.remove(List.copyOf(choices.keySet()).get(random.nextInt(choices.size())));
        return file();
    }

    FileDescriptor file() {
        boolean proto3 = choose("syntax", 2) == 0;
        var file = FileDescriptorProto.newBuilder().setName("random.proto").setSyntax(proto3 ? "proto3" : "proto2");
        var values = file.addEnumTypeBuilder().setName("E");
        IntStream.rangeClosed(0, choose("values", 4))
                .forEach(i -> values.addValueBuilder().setName("V" + i).setNumber(-i));
        for (int m = 0; m < MESSAGES; m++) {
            var message = file.addMessageTypeBuilder().setName("M" + m);
            List<FieldDescriptorProto> members = new ArrayList<>();
            for (int number : NUMBERS) {
                String id = m + "." + number;
                var field = field(id, "f_" + number, number, choose(id + "family", 2) == 0 ? KEYS : OTHERS);
                boolean isMessage = field.getType() == FieldDescriptorProto.Type.TYPE_MESSAGE;
                switch (choose(id + "label", 8)) {
                    case 0, 1 -> members.add(field.setOneofIndex(0).build());
                    case 2 -> message.addField(field.setLabel(Label.LABEL_REPEATED));
                    case 3 -> map(id, message, field);
                    case 4 -> message.addField(proto3 || isMessage ? field : field.setLabel(Label.LABEL_REQUIRED));
                    case 5 -> message.addReservedName(field.getName());
                    default -> message.addField(field);
                }
            }
            if (!members.isEmpty()) {
                message.addAllField(members).addOneofDeclBuilder().setName("choice");
            }
        }
        return link(file.build());
    }

    private FieldDescriptorProto.Builder field(String id, String name, int number, List<String> types) {
        String type = types.get(choose(id + types, types.size()));
        var field = FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setLabel(Label.LABEL_OPTIONAL)
                .setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type));
        return switch (type) {
            case "ENUM" -> field.setTypeName(".E");
            case "MESSAGE" -> field.setTypeName(".M" + choose(id + "message", MESSAGES));
            default -> field;
        };
    }

    private void map(String id, DescriptorProto.Builder message, FieldDescriptorProto.Builder field) {
        var entry = message.addNestedTypeBuilder().setName("F" + field.getNumber() + "Entry");
        entry.addField(field(id + "key", "key", 1, KEYS))
                .addField(field.clone().setName("value").setNumber(2))
                .getOptionsBuilder()
                .setMapEntry(true);
        message.addField(field.setLabel(Label.LABEL_REPEATED)
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName(entry.getName()));
    }

    Message message(Descriptor type, int depth) {
        var message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRepeated()) {
                for (int i = depth > 0 ? random.nextInt(3) : 0; i > 0; i--) {
                    message.addRepeatedField(field, value(field, depth));
                }
            } else if (field.isRequired() || type.getOptions().getMapEntry() || (depth > 0 && random.nextInt(3) > 0)) {
                message.setField(field, value(field, depth));
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        long bits = random.nextInt(5) == 0 ? 0 : random.nextLong() >> (8 * random.nextInt(8));
        return switch (field.getJavaType()) {
            case INT -> (int) bits;
            case LONG -> bits;
            case FLOAT -> Float.intBitsToFloat((int) bits);
            case DOUBLE -> Double.longBitsToDouble(bits);
            case BOOLEAN -> bits > 0;
            case STRING ->
                List.of("", "a,", "\"\\\n\0", "é€😀", "long".repeat(40)).get(random.nextInt(5));
            case BYTE_STRING ->
                ByteString.copyFrom(BigInteger.valueOf(bits).toByteArray()).substring(1);
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> message(field.getMessageType(), depth - 1);
        };
    }
}
