package io.jofka.node.registry.protobuf;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prints a descriptor as {@code .proto} text in which all messages keep their positions. Options come from its protos, since only those have features. */
final class ProtoPrinter {
    private static final int MAX_TEXT = 1 << 20;

    private final StringBuilder out = new StringBuilder();
    private final ExtensionRegistry extensions;
    private final boolean proto3;
    private final boolean hasEdition;
    private int depth;

    private ProtoPrinter(FileDescriptor file) {
        extensions = new Symbols(List.of(file)).extensionRegistry();
        proto3 = file.toProto().getSyntax().equals("proto3");
        hasEdition = file.toProto().hasEdition();
    }

    static String print(FileDescriptor file) {
        return new ProtoPrinter(file).file(file);
    }

    private String file(FileDescriptor file) {
        if (hasEdition) {
            line("edition = \"" + ProtoEditions.year(file.toProto().getEdition()) + "\";");
        } else {
            line(proto3 ? "syntax = \"proto3\";" : "syntax = \"proto2\";");
        }
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        blankLine();
        Set<Integer> publicImports = new HashSet<>(file.toProto().getPublicDependencyList());
        for (int i = 0; i < file.toProto().getDependencyCount(); i++) {
            line((publicImports.contains(i) ? "import public " : "import ")
                    + ProtoLiterals.quote(file.toProto().getDependency(i)) + ";");
        }
        blankLine();
        statements(file.toProto().getOptions());
        file.getMessageTypes().forEach(this::message); // before the enums: kafkajs takes the first type for the message
        file.getEnumTypes().forEach(this::enumeration);
        file.getExtensions().forEach(this::extension);
        file.getServices().forEach(this::service);
        return out.toString().stripTrailing() + "\n";
    }

    private void message(Descriptor message) {
        open("message " + message.getName(), message.toProto().getOptions());
        body(message);
    }

    private void body(Descriptor message) {
        Deque<Descriptor> nested = new ArrayDeque<>(message.getNestedTypes());
        for (FieldDescriptor field : message.getFields()) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (oneof == null) {
                messagesBefore(List.of(field), nested);
                field(field, nested);
            } else if (oneof.getField(0).equals(field)) {
                messagesBefore(oneof.getFields(), nested);
                open("oneof " + oneof.getName(), oneof.toProto().getOptions());
                oneof.getFields().forEach(member -> field(member, nested));
                close();
            }
        }
        DescriptorProto proto = message.toProto();
        proto.getReservedRangeList()
                .forEach(r -> line("reserved " + range(r.getStart(), r.getEnd() - 1, ProtoRules.MAX_NUMBER) + ";"));
        proto.getReservedNameList().forEach(this::reserved);
        for (DescriptorProto.ExtensionRange r : proto.getExtensionRangeList()) {
            declaration(
                    "extensions " + range(r.getStart(), r.getEnd() - 1, ProtoRules.MAX_NUMBER),
                    options(r.getOptions()));
        }
        nested.forEach(this::message);
        message.getEnumTypes().forEach(this::enumeration);
        message.getExtensions().forEach(this::extension);
        close();
    }

    /** Prints the nested messages that precede the first one which these fields declare. */
    private void messagesBefore(List<FieldDescriptor> fields, Deque<Descriptor> nested) {
        fields.stream().filter(ProtoPrinter::declaresType).findFirst().ifPresent(field -> {
            while (!nested.isEmpty()
                    && nested.getFirst().getIndex() < field.getMessageType().getIndex()) {
                message(nested.removeFirst());
            }
        });
    }

    private static boolean declaresType(FieldDescriptor field) {
        return field.isMapField()
                ? field.getMessageType().getName().equals(Symbols.mapEntryName(field.getName()))
                : isGroup(field) && field.getMessageType().getName().equalsIgnoreCase(field.getName());
    }

    private void field(FieldDescriptor field, Deque<Descriptor> nested) {
        boolean inPlace = declaresType(field) && field.getMessageType().equals(nested.peekFirst());
        List<String> options = options(field.toProto().getOptions());
        if (!field.getJsonName().isEmpty() && !field.getJsonName().equals(Symbols.camelCase(field.getName()))) {
            options.addFirst("json_name = " + ProtoLiterals.quote(field.getJsonName()));
        }
        if (field.hasDefaultValue()) {
            options.addFirst("default = " + ProtoLiterals.print(field, field.getDefaultValue()));
        }
        String type = label(field) + type(field);
        if (isGroup(field)) {
            ProtoRules.require(
                    inPlace && options.isEmpty(), field, "This kind of group is not supported. Use a message.");
            Descriptor group = nested.removeFirst();
            open(
                    label(field) + "group " + group.getName() + " = " + field.getNumber(),
                    group.toProto().getOptions());
            body(group);
            return;
        } else if (inPlace) {
            List<FieldDescriptor> entry = nested.removeFirst().getFields();
            type = "map<" + type(entry.get(0)) + ", " + type(entry.get(1)) + ">";
        }
        declaration(type + " " + field.getName() + " = " + field.getNumber(), options);
    }

    /** Editions declare a delimited field like any other message. */
    private static boolean isGroup(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.GROUP
                && !field.getFile().toProto().hasEdition();
    }

    private void reserved(String name) {
        line("reserved " + (hasEdition && name.matches("[A-Za-z_]\\w*") ? name : ProtoLiterals.quote(name)) + ";");
    }

    private String label(FieldDescriptor field) {
        if (hasEdition) {
            return field.isRepeated() ? "repeated " : "";
        } else if (field.isRepeated() || field.isRequired()) {
            return field.isRepeated() ? "repeated " : "required ";
        }
        return field.getRealContainingOneof() == null
                        && (!proto3 || field.toProto().getProto3Optional())
                ? "optional "
                : "";
    }

    private static String type(FieldDescriptor field) {
        return (field.toProto().hasTypeName() ? "." : "") + Symbols.typeName(field);
    }

    private void extension(FieldDescriptor field) {
        open(
                "extend ." + field.getContainingType().getFullName(),
                DescriptorProtos.MessageOptions.getDefaultInstance());
        field(field, new ArrayDeque<>());
        close();
    }

    private void enumeration(EnumDescriptor type) {
        open("enum " + type.getName(), type.toProto().getOptions());
        type.getValues()
                .forEach(value -> declaration(
                        value.getName() + " = " + value.getNumber(),
                        options(value.toProto().getOptions())));
        EnumDescriptorProto proto = type.toProto();
        proto.getReservedRangeList()
                .forEach(r -> line("reserved " + range(r.getStart(), r.getEnd(), Integer.MAX_VALUE) + ";"));
        proto.getReservedNameList().forEach(this::reserved);
        close();
    }

    private static String range(int first, int last, int max) {
        return first == last ? Integer.toString(first) : first + " to " + (last == max ? "max" : last);
    }

    private void service(ServiceDescriptor service) {
        open("service " + service.getName(), service.toProto().getOptions());
        for (MethodDescriptor method : service.getMethods()) {
            String input = (method.isClientStreaming() ? "stream ." : ".")
                    + method.getInputType().getFullName();
            String output = (method.isServerStreaming() ? "stream ." : ".")
                    + method.getOutputType().getFullName();
            String head = "rpc %s(%s) returns (%s)".formatted(method.getName(), input, output);
            if (method.toProto().getOptions().getSerializedSize() == 0) {
                line(head + ";");
            } else {
                open(head, method.toProto().getOptions());
                close();
            }
        }
        close();
    }

    private List<String> options(Message options) {
        try {
            return members(
                    DynamicMessage.parseFrom(options.getDescriptorForType(), options.toByteString(), extensions),
                    false);
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidSchema("The descriptor has invalid options: " + e.getMessage());
        }
    }

    private static List<String> members(Message message, boolean inBraces) {
        List<String> members = new ArrayList<>();
        int length = 0;
        for (Map.Entry<FieldDescriptor, Object> entry : message.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            String extension = inBraces ? "[" + field.getFullName() + "]" : "(" + field.getFullName() + ")";
            String name = (field.isExtension() ? extension : field.getName()) + (inBraces ? ": " : " = ");
            for (Object value : entry.getValue() instanceof List<?> list ? list : List.of(entry.getValue())) {
                members.add(name
                        + (value instanceof Message nested
                                ? "{" + String.join(", ", members(nested, true)) + "}"
                                : ProtoLiterals.print(field, value)));
                length += members.getLast().length();
                checkLength(length);
            }
        }
        return members;
    }

    private void statements(Message options) {
        options(options).forEach(option -> line("option " + option + ";"));
    }

    private void declaration(String text, List<String> options) {
        line(text + (options.isEmpty() ? ";" : " [" + String.join(", ", options) + "];"));
    }

    private void open(String head, Message options) {
        if (depth == 0) {
            blankLine();
        }
        line(head + " {");
        depth++;
        statements(options);
    }

    private void close() {
        depth--;
        line("}");
    }

    private void blankLine() {
        if (out.charAt(out.length() - 2) != '\n') {
            out.append('\n');
        }
    }

    private void line(String text) {
        checkLength(out.repeat("  ", depth).append(text).append('\n').length());
    }

    private static void checkLength(int length) {
        if (length > MAX_TEXT) {
            throw new InvalidSchema("The descriptor exceeds 1 MiB when it is printed as .proto text.");
        }
    }
}
