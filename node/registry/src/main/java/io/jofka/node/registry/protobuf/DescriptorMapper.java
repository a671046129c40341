package io.jofka.node.registry.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field.Label;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/**
 * Maps Wire's syntax tree to the descriptor that protoc writes. The constructor writes a draft. Once that is linked,
 * {@link #complete} adds what depends on types: qualified names, defaults and options.
 */
final class DescriptorMapper {
    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Stream.of(FieldDescriptorProto.Type.values())
            .filter(type -> type != FieldDescriptorProto.Type.TYPE_MESSAGE
                    && type != FieldDescriptorProto.Type.TYPE_GROUP
                    && type != FieldDescriptorProto.Type.TYPE_ENUM)
            .collect(Collectors.toUnmodifiableMap(
                    type -> type.name().substring(5).toLowerCase(Locale.ROOT), type -> type));
    private static final Pattern MAP = Pattern.compile("map<([^<>,]++), ([^<>,]++)>");

    private record PendingField(
            FieldDescriptorProto.Builder builder, @Nullable String defaultValue) {}

    private record PendingOptions(String owner, Message.Builder builder, List<OptionElement> options) {}

    private final FileDescriptorProto.Builder file;
    private final DeclarationBudget budget;
    private final boolean proto3;
    private final Map<String, PendingField> fields = new HashMap<>();
    private final List<PendingOptions> options = new ArrayList<>();

    DescriptorMapper(ProtoFileElement element, FileDescriptorProto.Builder file, DeclarationBudget budget) {
        this.file = file;
        this.budget = budget;
        proto3 = element.getSyntax() == Syntax.PROTO_3 && !file.hasEdition();
        if (proto3) {
            file.setSyntax("proto3");
        }
        if (element.getPackageName() != null) {
            file.setPackage(DeclarationBudget.packageName(element.getPackageName()));
        }
        String scope = file.getPackage();
        options(scope, file, element.getOptions());
        for (TypeElement type : element.getTypes()) {
            if (type instanceof MessageElement message) {
                message(scope, message, file.addMessageTypeBuilder());
            } else {
                enumeration(scope, (EnumElement) type, file.addEnumTypeBuilder());
            }
        }
        extensions(scope, element.getExtendDeclarations(), file::addExtensionBuilder);
        element.getServices().forEach(service -> service(scope, service));
    }

    void complete(Symbols symbols, ProtoOptions interpreter) {
        FileDescriptor draft = symbols.root();
        Symbols.messagesOf(draft).forEach(message -> message.getFields().forEach(this::resolve));
        Symbols.extensionsOf(draft).forEach(this::resolve);
        for (ServiceDescriptor service : draft.getServices()) {
            for (MethodDescriptor method : service.getMethods()) {
                file.getServiceBuilder(service.getIndex())
                        .getMethodBuilder(method.getIndex())
                        .setInputType(
                                budget.countChars("." + method.getInputType().getFullName()))
                        .setOutputType(
                                budget.countChars("." + method.getOutputType().getFullName()));
            }
        }
        options.forEach(pending -> interpreter.apply(pending.owner(), pending.builder(), pending.options()));
    }

    private void resolve(FieldDescriptor linked) {
        PendingField pending = requireNonNull(fields.get(linked.getFullName()));
        FieldDescriptorProto.Builder field =
                pending.builder().setType(linked.getType().toProto());
        if (field.hasTypeName()) {
            field.setTypeName(budget.countChars("." + Symbols.typeName(linked)));
        }
        if (field.hasExtendee()) {
            field.setExtendee(budget.countChars("." + linked.getContainingType().getFullName()));
        }
        if (pending.defaultValue() != null) {
            field.setDefaultValue(ProtoLiterals.defaultValue(linked, pending.defaultValue()));
        }
    }

    private void options(String owner, Message.Builder builder, List<OptionElement> elements) {
        if (!elements.isEmpty()) {
            options.add(new PendingOptions(owner, builder, elements));
        }
    }

    private void message(String scope, MessageElement element, DescriptorProto.Builder message) {
        String name = budget.declare(scope, element.getName());
        options(name, message.setName(element.getName()), element.getOptions());
        // Maps and groups declare nested messages, whose positions count for the message indexes of records.
        Map<Location, Runnable> members =
                new TreeMap<>(Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn));
        element.getFields().forEach(field -> members.put(field.getLocation(), () -> member(name, field, message)));
        element.getGroups().forEach(group -> members.put(group.getLocation(), () -> group(name, group, message)));
        for (OneOfElement oneof : element.getOneOfs()) {
            int index = message.getOneofDeclCount();
            options(
                    budget.declare(name, oneof.getName()),
                    message.addOneofDeclBuilder().setName(oneof.getName()),
                    oneof.getOptions());
            for (FieldElement field : oneof.getFields()) {
                members.put(
                        field.getLocation(), () -> member(name, field, message).setOneofIndex(index));
            }
            for (GroupElement group : oneof.getGroups()) {
                members.put(
                        group.getLocation(), () -> group(name, group, message).setOneofIndex(index));
            }
        }
        for (TypeElement type : element.getNestedTypes()) {
            if (type instanceof MessageElement nested) {
                members.put(type.getLocation(), () -> message(name, nested, message.addNestedTypeBuilder()));
            } else {
                enumeration(name, (EnumElement) type, message.addEnumTypeBuilder());
            }
        }
        members.values().forEach(Runnable::run);
        syntheticOneofs(message);
        extensions(name, element.getExtendDeclarations(), message::addExtensionBuilder);
        for (ExtensionsElement ranges : element.getExtensions()) {
            for (Object value : ranges.getValues()) {
                IntRange range = range(value);
                options(
                        name,
                        message.addExtensionRangeBuilder()
                                .setStart(range.getFirst())
                                .setEnd(range.getLast() + 1),
                        ranges.getOptions());
            }
        }
        reserved(
                element.getReserveds(),
                message::addReservedName,
                range -> message.addReservedRangeBuilder()
                        .setStart(range.getFirst())
                        .setEnd(range.getLast() + 1));
    }

    /** Each optional field of proto3 has a oneof of its own. */
    private static void syntheticOneofs(DescriptorProto.Builder message) {
        Set<String> taken = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> taken.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneof -> taken.add(oneof.getName()));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
                while (!taken.add(name)) {
                    name = "X" + name;
                }
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(name);
            }
        }
    }

    private FieldDescriptorProto.Builder member(String scope, FieldElement element, DescriptorProto.Builder message) {
        FieldDescriptorProto.Builder field = field(scope, element, message.addFieldBuilder());
        Matcher map = MAP.matcher(element.getType());
        if (map.matches()) {
            DescriptorProto.Builder entry =
                    message.addNestedTypeBuilder().setName(Symbols.mapEntryName(element.getName()));
            entry.getOptionsBuilder().setMapEntry(true);
            String name = budget.declare(scope, entry.getName());
            declare(name, entry.addFieldBuilder().setName("key").setNumber(1), null, map.group(1), null);
            declare(name, entry.addFieldBuilder().setName("value").setNumber(2), null, map.group(2), null);
            field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED).setTypeName(entry.getName());
        }
        return field;
    }

    private FieldDescriptorProto.Builder group(String scope, GroupElement group, DescriptorProto.Builder message) {
        DescriptorProto.Builder nested = message.addNestedTypeBuilder().setName(group.getName());
        String name = budget.declare(scope, group.getName());
        group.getFields().forEach(field -> member(name, field, nested));
        var field = message.addFieldBuilder().setName(group.getName().toLowerCase(Locale.ROOT));
        declare(scope, field.setNumber(group.getTag()), group.getLabel(), group.getName(), null);
        return field.setType(FieldDescriptorProto.Type.TYPE_GROUP);
    }

    private FieldDescriptorProto.Builder field(String scope, FieldElement element, FieldDescriptorProto.Builder field) {
        field.setName(element.getName()).setNumber(element.getTag());
        String name = declare(scope, field, element.getLabel(), element.getType(), element.getDefaultValue());
        options(name, field, element.getOptions());
        return element.getJsonName() == null ? field : field.setJsonName(ProtoLiterals.text(element.getJsonName()));
    }

    private String declare(
            String scope,
            FieldDescriptorProto.Builder field,
            @Nullable Label label,
            String type,
            @Nullable String defaultValue) {
        field.setJsonName(Symbols.camelCase(field.getName()))
                .setLabel(
                        FieldDescriptorProto.Label.valueOf("LABEL_" + (label == null ? Label.OPTIONAL : label).name()));
        if (file.hasEdition() && label == Label.OPTIONAL) {
            throw new InvalidSchema(
                    scope + "." + field.getName() + ": Editions have no label optional. Use features.field_presence.");
        } else if (proto3 && label == Label.OPTIONAL) {
            field.setProto3Optional(true);
        }
        if (SCALARS.containsKey(type)) {
            field.setType(SCALARS.get(type));
        } else {
            field.setTypeName(type);
        }
        String name = budget.declare(scope, field.getName());
        fields.put(name, new PendingField(field, defaultValue));
        return name;
    }

    private void extensions(String scope, List<ExtendElement> blocks, Supplier<FieldDescriptorProto.Builder> add) {
        for (ExtendElement block : blocks) {
            block.getFields().forEach(field -> field(scope, field, add.get().setExtendee(block.getName())));
        }
    }

    private void enumeration(String scope, EnumElement element, EnumDescriptorProto.Builder type) {
        String name = budget.declare(scope, element.getName());
        options(name, type.setName(element.getName()), element.getOptions());
        for (EnumConstantElement constant : element.getConstants()) {
            var value = type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag());
            options(budget.declare(name, constant.getName()), value, constant.getOptions());
        }
        reserved(element.getReserveds(), type::addReservedName, range -> {
            // Wire reads "max" as the highest field number, also in enums.
            boolean max = range.getLast() == ProtoRules.MAX_NUMBER && range.getFirst() != range.getLast();
            type.addReservedRangeBuilder().setStart(range.getFirst()).setEnd(max ? Integer.MAX_VALUE : range.getLast());
        });
    }

    private void reserved(List<ReservedElement> statements, Consumer<String> names, Consumer<IntRange> ranges) {
        for (ReservedElement statement : statements) {
            for (Object value : statement.getValues()) {
                if (value instanceof String name) {
                    budget.count(name);
                    names.accept(ProtoLiterals.text(name));
                } else {
                    ranges.accept(range(value));
                }
            }
        }
    }

    private IntRange range(Object value) {
        budget.count("");
        return value instanceof Integer number ? new IntRange(number, number) : (IntRange) value;
    }

    private void service(String scope, ServiceElement element) {
        String name = budget.declare(scope, element.getName());
        var service = file.addServiceBuilder().setName(element.getName());
        options(name, service, element.getOptions());
        for (RpcElement rpc : element.getRpcs()) {
            var method = service.addMethodBuilder().setName(rpc.getName());
            method.setInputType(rpc.getRequestType()).setOutputType(rpc.getResponseType());
            if (rpc.getRequestStreaming()) {
                method.setClientStreaming(true);
            }
            if (rpc.getResponseStreaming()) {
                method.setServerStreaming(true);
            }
            options(budget.declare(name, rpc.getName()), method, rpc.getOptions());
        }
    }
}
