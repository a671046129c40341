package io.jofka.node.registry.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The rules of the language that protoc checks, but not the Java library. */
final class ProtoRules {
    static final int MAX_NUMBER = (1 << 29) - 1;
    private static final Set<JavaType> MAP_KEYS =
            Set.of(JavaType.INT, JavaType.LONG, JavaType.BOOLEAN, JavaType.STRING);

    private ProtoRules() {}

    /** @param strict false to check only what is needed to read and write records */
    static void check(FileDescriptor file, boolean strict) {
        List<Descriptor> messages = Symbols.messagesOf(file);
        List<FieldDescriptor> fields = new ArrayList<>(Symbols.extensionsOf(file));
        for (Descriptor message : messages) {
            fields.addAll(message.getFields());
            if (message.getOptions().getMapEntry()) {
                mapEntry(message);
            }
        }
        for (FieldDescriptor field : fields) {
            require(field.getNumber() <= MAX_NUMBER, field, "The highest field number is 536870911.");
            require(
                    field.getContainingOneof() == null || !(field.isRepeated() || field.isRequired()),
                    field,
                    "A oneof cannot contain maps, repeated fields or required fields.");
        }
        if (strict) {
            boolean proto3 = file.toProto().getSyntax().equals("proto3");
            fields.forEach(field -> field(field, proto3));
            messages.forEach(message -> message(message, proto3));
            scope(file.getEnumTypes(), List.of(file.getMessageTypes(), file.getExtensions(), file.getServices()));
            Set<String> numbers = new HashSet<>();
            for (FieldDescriptor field : Symbols.extensionsOf(file)) {
                require(
                        numbers.add(field.getContainingType().getFullName() + " " + field.getNumber()),
                        field,
                        "Another extension has the same number.");
            }
        }
    }

    private static void mapEntry(Descriptor entry) {
        List<FieldDescriptor> fields = entry.getFields();
        require(
                fields.stream()
                                .map(field -> field.getName() + field.getNumber())
                                .toList()
                                .equals(List.of("key1", "value2"))
                        && fields.stream().noneMatch(field -> field.isRepeated() || field.isRequired())
                        && entry.getRealOneofs().isEmpty()
                        && !entry.isExtendable()
                        && entry.getContainingType() != null,
                entry,
                "A map entry must be a nested message with only the fields key = 1 and value = 2.");
        require(
                MAP_KEYS.contains(fields.getFirst().getJavaType()),
                entry,
                "A map key must be an integer, bool or string.");
    }

    private static void field(FieldDescriptor field, boolean proto3) {
        require(field.getNumber() / 1000 != 19, field, "The numbers 19000 to 19999 are reserved for Protobuf itself.");
        require(!field.isExtension() || !field.isRequired(), field, "An extension cannot be required.");
        if (proto3) {
            require(!field.hasDefaultValue(), field, "Defaults are not allowed in proto3.");
            require(!field.isRequired(), field, "Required fields are not allowed in proto3.");
            require(field.getType() != FieldDescriptor.Type.GROUP, field, "Groups are not allowed in proto3.");
            require(
                    field.isExtension()
                            || field.getJavaType() != JavaType.ENUM
                            || !field.getEnumType().isClosed(),
                    field,
                    "A proto3 message cannot use a proto2 enum.");
        }
    }

    private static void message(Descriptor message, boolean proto3) {
        DescriptorProto proto = message.toProto();
        require(!proto3 || !message.isExtendable(), message, "Extension ranges are not allowed in proto3.");
        require(!message.getOptions().getMessageSetWireFormat(), message, "Message sets are not supported.");
        var reserved = new Reserved(new TreeMap<>(), new HashSet<>(proto.getReservedNameList()));
        proto.getReservedRangeList().forEach(range -> reserved.add(message, range.getStart(), range.getEnd() - 1));
        proto.getExtensionRangeList().forEach(range -> reserved.add(message, range.getStart(), range.getEnd() - 1));
        require(!reserved.overlaps(Integer.MIN_VALUE, 0), message, "Ranges of field numbers must be positive.");
        Set<String> jsonNames = new HashSet<>();
        for (FieldDescriptor field : message.getFields()) {
            reserved.check(field, field.getNumber());
            require(jsonNames.add(field.getJsonName()) || !proto3, field, "Another field has the same JSON name.");
        }
        message.getOneofs().forEach(oneof -> require(oneof.getFieldCount() > 0, oneof, "A oneof needs a field."));
        scope(
                message.getEnumTypes(),
                List.of(
                        message.getFields(),
                        message.getRealOneofs(),
                        message.getNestedTypes(),
                        message.getExtensions()));
    }

    private static void scope(List<EnumDescriptor> enums, List<List<? extends GenericDescriptor>> others) {
        List<GenericDescriptor> declarations = new ArrayList<>(enums);
        others.forEach(declarations::addAll);
        for (EnumDescriptor type : enums) {
            enumeration(type);
            declarations.addAll(type.getValues());
        }
        Set<String> names = new HashSet<>();
        for (GenericDescriptor declaration : declarations) {
            require(
                    names.add(declaration.getName()),
                    declaration,
                    "The name is already defined in the enclosing message or file.");
        }
    }

    private static void enumeration(EnumDescriptor type) {
        require(
                type.isClosed() || type.getValues().getFirst().getNumber() == 0,
                type,
                "The first value must be 0 in proto3.");
        var reserved =
                new Reserved(new TreeMap<>(), new HashSet<>(type.toProto().getReservedNameList()));
        type.toProto().getReservedRangeList().forEach(range -> reserved.add(type, range.getStart(), range.getEnd()));
        Set<Integer> numbers = new HashSet<>();
        for (EnumValueDescriptor value : type.getValues()) {
            reserved.check(value, value.getNumber());
            require(
                    numbers.add(value.getNumber()) || type.getOptions().getAllowAlias(),
                    value,
                    "Another value has the same number. Change it, or set the option allow_alias.");
        }
    }

    /** @param ranges the last number of each range, by its first */
    private record Reserved(NavigableMap<Integer, Integer> ranges, Set<String> names) {
        void add(GenericDescriptor owner, int first, int last) {
            require(
                    first <= last && !overlaps(first, last),
                    owner,
                    "The range " + first + " to " + last + " is empty or overlaps another one.");
            ranges.put(first, last);
        }

        boolean overlaps(int first, int last) {
            Map.Entry<Integer, Integer> below = ranges.floorEntry(last);
            return below != null && below.getValue() >= first;
        }

        void check(GenericDescriptor declaration, int number) {
            require(!overlaps(number, number), declaration, "The number " + number + " is reserved.");
            require(!names.contains(declaration.getName()), declaration, "The name is reserved.");
        }
    }

    static void require(boolean condition, GenericDescriptor where, String rule) {
        if (!condition) {
            throw new InvalidSchema(where.getFullName() + ": " + rule);
        }
    }
}
