package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import io.jofka.node.registry.format.SchemaFields;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.rest.data.schema.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the fields of a message. */
final class ProtobufFields {
    private final SchemaFields fields = new SchemaFields();
    private final List<MessageType> enclosing = new ArrayList<>();
    private final Set<String> known;

    private ProtobufFields(Set<String> known) {
        this.known = known;
    }

    /** @param known the names that the client's class has */
    static SchemaFields of(MessageType message, Set<String> known) {
        ProtobufFields all = new ProtobufFields(known);
        all.message(message, "");
        return all.fields;
    }

    static Columns columns(MessageType message) {
        return new Columns(
                Stream.of(message.fields).collect(Collectors.toMap(field -> field.name, ProtobufFields::columnType)),
                Stream.of(message.fields)
                        .filter(field -> field.presence && !field.required)
                        .map(field -> field.name)
                        .collect(Collectors.toSet()),
                false);
    }

    private static Columns.Type columnType(Field field) {
        return field.repeated
                ? Columns.Type.OTHER
                : switch (field.type.getJavaType()) {
                    case BOOLEAN -> Columns.Type.BOOLEAN;
                    case INT, LONG, FLOAT, DOUBLE -> Columns.Type.NUMBER;
                    case STRING, BYTE_STRING, ENUM -> Columns.Type.OTHER;
                    case MESSAGE ->
                        switch (field.messageType().shape) {
                            case TIMESTAMP -> Columns.Type.TIMESTAMP;
                            case ONLY_FIELD -> columnType(field.messageType().fields[0]);
                            default -> Columns.Type.OTHER;
                        };
                };
    }

    /** Whether the client knows the field only by its JSON name. */
    static boolean hasJsonName(Field field, Set<String> known) {
        return !known.isEmpty() && !known.contains(field.name) && known.contains(field.descriptor.getJsonName());
    }

    private void message(MessageType message, String prefix) {
        enclosing.add(message);
        for (Field field : message.fields) {
            String path = prefix + (hasJsonName(field, known) ? field.descriptor.getJsonName() : field.name);
            String type = type(field.map ? field.messageType().fields[1] : field, path);
            type += field.repeated && !field.map ? SchemaFields.LIST : "";
            fields.number(path, field.number);
            if (type.startsWith("enum=") && !field.repeated && !field.presence) {
                fields.unsetSymbol(
                        path,
                        field.descriptor.getEnumType().getValues().getFirst().getName());
            }
            if (field.map) {
                fields.map(path);
            }
            fields.add(path, type + (field.presence && !field.required ? SchemaFields.NULLABLE : ""));
        }
        enclosing.removeLast();
    }

    private String type(Field field, String path) {
        return switch (field.type.getJavaType()) {
            case BOOLEAN -> "boolean";
            case INT -> "int";
            case LONG -> "long";
            case FLOAT -> "float";
            case DOUBLE -> "double";
            case STRING -> "text";
            case BYTE_STRING -> "bytes";
            case ENUM ->
                SchemaFields.enumOf(field.descriptor.getEnumType().getValues().stream()
                        .map(EnumValueDescriptor::getName)
                        .toList());
            case MESSAGE -> {
                MessageType message = field.messageType();
                if (message.shape != MessageType.Shape.OBJECT || enclosing.contains(message) || fields.isFull()) {
                    yield SchemaFields.ANY;
                }
                message(message, path + ".");
                yield SchemaFields.OBJECT;
            }
        };
    }
}
