package io.jofka.node.registry.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sorts what has no meaningful order, since clients print it in different ways. Messages stay in place, because records refer
 * to their positions. The hash of the result is stored, so it must never change.
 */
final class CanonicalDescriptor {
    private static final Comparator<FieldDescriptorProto> BY_NUMBER =
            Comparator.comparing(FieldDescriptorProto::getExtendee).thenComparingInt(FieldDescriptorProto::getNumber);

    private CanonicalDescriptor() {}

    static FileDescriptorProto of(FileDescriptorProto file) {
        List<String> imports = sorted(file.getDependencyList(), Comparator.naturalOrder());
        var out = file.toBuilder().clearName();
        out.clearDependency().addAllDependency(imports).clearPublicDependency();
        file.getPublicDependencyList().stream()
                .map(index -> imports.indexOf(file.getDependency(index)))
                .sorted()
                .forEach(out::addPublicDependency);
        out.clearMessageType().addAllMessageType(messages(file.getMessageTypeList()));
        out.clearEnumType().addAllEnumType(enums(file.getEnumTypeList()));
        out.clearExtension().addAllExtension(sorted(file.getExtensionList(), BY_NUMBER));
        return out.build();
    }

    static List<DescriptorProto> messages(List<DescriptorProto> messages) {
        return messages.stream().map(CanonicalDescriptor::message).toList();
    }

    private static DescriptorProto message(DescriptorProto message) {
        var out = message.toBuilder().clearField().clearOneofDecl();
        Map<Integer, Integer> oneofs = new HashMap<>();
        for (FieldDescriptorProto field : sorted(message.getFieldList(), BY_NUMBER)) {
            var copy = field.toBuilder();
            if (field.getJsonName().equals(Symbols.camelCase(field.getName()))) {
                copy.clearJsonName();
            }
            if (field.hasOneofIndex()) {
                copy.setOneofIndex(oneofs.computeIfAbsent(
                        field.getOneofIndex(),
                        index -> out.addOneofDecl(message.getOneofDecl(index)).getOneofDeclCount() - 1));
            }
            out.addField(copy);
        }
        out.clearNestedType().addAllNestedType(messages(message.getNestedTypeList()));
        out.clearEnumType().addAllEnumType(enums(message.getEnumTypeList()));
        out.clearExtension().addAllExtension(sorted(message.getExtensionList(), BY_NUMBER));
        out.clearExtensionRange()
                .addAllExtensionRange(
                        sorted(message.getExtensionRangeList(), Comparator.comparingInt(r -> r.getStart())));
        out.clearReservedRange()
                .addAllReservedRange(
                        sorted(message.getReservedRangeList(), Comparator.comparingInt(r -> r.getStart())));
        out.clearReservedName().addAllReservedName(sorted(message.getReservedNameList(), Comparator.naturalOrder()));
        return out.build();
    }

    private static List<EnumDescriptorProto> enums(List<EnumDescriptorProto> enums) {
        return enums.stream()
                .sorted(Comparator.comparing(EnumDescriptorProto::getName))
                .map(CanonicalDescriptor::enumeration)
                .toList();
    }

    /** The first value is the default, so it stays first. */
    private static EnumDescriptorProto enumeration(EnumDescriptorProto type) {
        var out = type.toBuilder().clearValue().addValue(type.getValue(0));
        type.getValueList().stream()
                .skip(1)
                .sorted(Comparator.comparingInt(EnumValueDescriptorProto::getNumber))
                .forEach(out::addValue);
        out.clearReservedRange()
                .addAllReservedRange(sorted(type.getReservedRangeList(), Comparator.comparingInt(r -> r.getStart())));
        out.clearReservedName().addAllReservedName(sorted(type.getReservedNameList(), Comparator.naturalOrder()));
        return out.build();
    }

    private static <T> List<T> sorted(List<T> list, Comparator<T> order) {
        return list.stream().sorted(order).toList();
    }
}
