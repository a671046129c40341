package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.format.ParsedSchema.MAX_DEPTH;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes JSON with every field, the first member of each oneof and one element in each list and map. */
final class ProtobufExample {
    /** Beyond this size and depth, and in recursion, messages get only their required fields. */
    private static final int FULL_BYTES = 32 << 10;

    private static final int FULL_DEPTH = 16;
    private static final int MAX_BYTES = 1 << 20;

    private final JsonOut out = new JsonOut(256);
    private final List<MessageType> path = new ArrayList<>();

    private ProtobufExample() {}

    static String of(MessageType type) {
        var example = new ProtobufExample();
        example.message(type);
        return new String(example.out.array(), 0, example.out.length(), UTF_8);
    }

    private void message(MessageType type) {
        switch (type.shape) {
            case OBJECT -> object(type);
            case ONLY_FIELD -> field(type.fields[0]);
            case VALUE, FIELD_MASK -> out.string("");
            case ANY -> out.ascii("{}");
            case TIMESTAMP, DURATION -> out.string(new ProtoTime(0, 0).text(type.shape));
        }
    }

    private void object(MessageType type) {
        boolean full = !path.contains(type) && path.size() < FULL_DEPTH && out.length() < FULL_BYTES;
        path.add(type);
        int start = out.raw('{').length();
        Set<Integer> oneofs = new HashSet<>();
        for (Field field : full ? Arrays.asList(type.fields) : type.required) {
            if (path.size() >= MAX_DEPTH || out.length() > MAX_BYTES) {
                break;
            }
            if (field.oneof < 0 || oneofs.add(field.oneof)) {
                out.ascii(out.length() > start ? "," : "").string(field.name).raw(':');
                field(field);
            }
        }
        out.raw('}');
        path.removeLast();
    }

    private void field(Field field) {
        if (field.map) {
            Field[] entry = field.messageType().fields;
            out.raw('{')
                    .string(entry[0].type == FieldDescriptor.Type.STRING ? "key" : JsonScalars.keyText(entry[0], 0))
                    .raw(':');
            value(entry[1]);
            out.raw('}');
        } else {
            out.ascii(field.repeated ? "[" : "");
            value(field);
            out.ascii(field.repeated ? "]" : "");
        }
    }

    private void value(Field field) {
        switch (field.type) {
            case MESSAGE, GROUP -> message(field.messageType());
            case STRING, BYTES -> out.string("");
            case ENUM ->
                JsonScalars.print(
                        field,
                        field.descriptor.getEnumType().getValues().getFirst().getNumber(),
                        false,
                        out);
            default -> JsonScalars.print(field, 0, false, out);
        }
    }
}
