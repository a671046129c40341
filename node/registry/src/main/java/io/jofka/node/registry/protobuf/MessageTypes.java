package io.jofka.node.registry.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.registry.protobuf.MessageType.Shape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All messages that the records of a schema can contain. */
final class MessageTypes {
    /** Types that an Any can hold without an import; built at the first use. */
    private static final class WellKnown {
        static final MessageTypes TYPES = new MessageTypes(new Symbols(BuiltInFiles.RUNTIME.values()));
    }

    private final Map<Descriptor, MessageType> types = new HashMap<>();
    private final Map<String, MessageType> names = new HashMap<>();

    MessageTypes(Symbols symbols) {
        Deque<MessageType> pending = new ArrayDeque<>();
        for (Descriptor message : symbols.messages) {
            // descriptor.proto is large, and mostly imported only for options.
            if (!message.getFile().equals(DescriptorProtos.getDescriptor())
                    || symbols.root().getMessageTypes().isEmpty()) {
                declare(message, pending);
            }
        }
        var extensions =
                symbols.extensions.values().stream().collect(Collectors.groupingBy(FieldDescriptor::getContainingType));
        while (!pending.isEmpty()) {
            MessageType type = pending.removeFirst();
            Map<Integer, Field> fields = new LinkedHashMap<>();
            List<FieldDescriptor> declared = new ArrayList<>(type.descriptor.getFields());
            declared.addAll(extensions.getOrDefault(type.descriptor, List.of()));
            for (FieldDescriptor field : declared) {
                MessageType message =
                        field.getJavaType() == JavaType.MESSAGE ? declare(field.getMessageType(), pending) : null;
                fields.putIfAbsent(field.getNumber(), new Field(field, fields.size(), message));
            }
            type.define(List.copyOf(fields.values()));
        }
    }

    private MessageType declare(Descriptor message, Deque<MessageType> pending) {
        return types.computeIfAbsent(message, _ -> {
            var type = new MessageType(message, shape(message));
            names.putIfAbsent(type.name(), type);
            pending.add(type);
            return type;
        });
    }

    MessageType of(Descriptor message) {
        return requireNonNull(types.get(message));
    }

    /** The type that the URL of an Any names, if it is known. */
    @Nullable
    MessageType ofUrl(String url) {
        String name = url.substring(url.lastIndexOf('/') + 1);
        return names.containsKey(name) ? names.get(name) : WellKnown.TYPES.names.get(name);
    }

    private static Shape shape(Descriptor message) {
        if (!message.getFullName().equals("google.protobuf." + message.getName())) {
            return Shape.OBJECT;
        }
        Shape shape = switch (message.getName()) {
            case "Any" -> Shape.ANY;
            case "Timestamp" -> Shape.TIMESTAMP;
            case "Duration" -> Shape.DURATION;
            case "FieldMask" -> Shape.FIELD_MASK;
            case "Value" -> Shape.VALUE;
            default ->
                message.getName().matches("Struct|(List|Double|Float|U?Int32|U?Int64|Bool|String|Bytes)Value")
                        ? Shape.ONLY_FIELD
                        : Shape.OBJECT;
        };
        return shape != Shape.OBJECT && isStandard(message) ? shape : Shape.OBJECT;
    }

    /** A schema can be a copy of a well-known file, or only use its names. */
    private static boolean isStandard(Descriptor message) {
        FileDescriptor file = message.getFile();
        return BuiltInFiles.RUNTIME.containsValue(file)
                || (file.toProto().getSyntax().equals("proto3")
                        && message.getFields().stream().allMatch(field -> field.getNumber() == field.getIndex() + 1)
                        && BuiltInFiles.RUNTIME.values().stream()
                                .filter(builtIn -> builtIn.findMessageTypeByName(message.getName()) != null)
                                .anyMatch(builtIn -> definitions(builtIn).equals(definitions(file))));
    }

    private static List<DescriptorProto> definitions(FileDescriptor file) {
        return CanonicalDescriptor.messages(file.toProto().getMessageTypeList());
    }
}
