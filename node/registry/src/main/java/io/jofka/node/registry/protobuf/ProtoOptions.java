package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.format.ParsedSchema.MAX_DEPTH;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.squareup.wire.schema.internal.parser.OptionElement;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Interprets standard and custom options. A custom option without a definition is no error, because Confluent's converters
 * write theirs without the import.
 *
 * @param undefined receives the options that a descriptor cannot hold
 */
record ProtoOptions(Symbols symbols, DeclarationBudget budget, boolean strict, List<String> undefined) {
    /** No longer in descriptor.proto, but older clients write it. */
    private static final String RETIRED = "php_generic_services";

    void apply(String owner, Message.Builder declaration, List<OptionElement> options) {
        FieldDescriptor slot = declaration.getDescriptorForType().findFieldByName("options");
        Descriptor type = slot.getMessageType();
        // Concatenated messages merge, as options do that set parts of one value.
        ByteString parts = ByteString.EMPTY;
        for (OptionElement option : options) {
            budget.countChars(owner);
            var text = new StringBuilder(owner);
            describe(option, text, 0);
            try {
                if (option.isParenthesized()
                        ? symbols.extension(owner, option.getName()) == null
                        : option.getName().equals(RETIRED)) {
                    undefined.add(text.toString());
                } else {
                    parts = parts.concat(message(owner, type, option).toByteString());
                }
            } catch (IllegalArgumentException e) {
                if (strict) {
                    throw invalid(owner, "The option " + option.getName() + " is invalid: " + e.getMessage());
                }
                undefined.add(text.toString());
            }
        }
        try {
            ByteString merged = DynamicMessage.parseFrom(type, parts, symbols.extensionRegistry())
                    .toByteString();
            if (!merged.isEmpty()) {
                declaration.setField(
                        slot,
                        declaration.newBuilderForField(slot).mergeFrom(merged).build());
            }
        } catch (InvalidProtocolBufferException e) {
            throw invalid(owner, "The options are invalid: " + e.getMessage());
        }
    }

    private static InvalidSchema invalid(String owner, String rule) {
        return new InvalidSchema(owner.isEmpty() ? rule : owner + ": " + rule);
    }

    /** Appends a text that does not depend on the layout, and checks the limits. */
    private void describe(Object value, StringBuilder out, int depth) {
        if (depth > MAX_DEPTH) {
            throw new InvalidSchema("An option is nested more than 100 levels deep.");
        }
        switch (value) {
            case List<?> list ->
                list.forEach(element -> describe(element, out.append(budget.countChars(",")), depth + 1));
            case OptionElement.OptionPrimitive word ->
                out.append(budget.countChars(word.getValue().toString()));
            case String text -> out.append(ProtoLiterals.quote(budget.countChars(text)));
            default -> {
                out.append('{');
                members(value).forEach((name, member) -> {
                    budget.count(name);
                    describe(member, out.append(' ').append(name).append(':'), depth + 1);
                });
                out.append('}');
            }
        }
    }

    /** The members of an aggregate, or the one that a dotted name sets. Names of extensions are in brackets. */
    private static Map<String, Object> members(Object value) {
        Map<String, Object> members = new TreeMap<>();
        switch (value) {
            case Map<?, ?> map -> map.forEach((name, member) -> members.put(name.toString(), member));
            case OptionElement option -> {
                boolean word = option.getValue() instanceof String && option.getKind() != OptionElement.Kind.STRING;
                members.put(
                        option.isParenthesized() ? "[" + option.getName() + "]" : option.getName(),
                        word
                                ? new OptionElement.OptionPrimitive(option.getKind(), option.getValue())
                                : option.getValue());
            }
            default -> throw new IllegalArgumentException("a message needs a value in braces.");
        }
        return members;
    }

    private Message message(String scope, Descriptor type, Object aggregate) {
        budget.count("");
        if (type.equals(DescriptorProtos.FeatureSet.getDescriptor())
                && !symbols.root().toProto().hasEdition()) {
            throw new IllegalArgumentException("features need editions.");
        }
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        members(aggregate).forEach((name, value) -> {
            int dot = name.startsWith("[") ? -1 : name.indexOf('.');
            FieldDescriptor field = name.startsWith("[")
                    ? symbols.extension(scope, name.substring(1, name.length() - 1))
                    : type.findFieldByName(dot < 0 ? name : name.substring(0, dot));
            if (field == null || !field.getContainingType().equals(type)) {
                throw new IllegalArgumentException(type.getName() + " has no field " + name + ".");
            }
            Object given = dot < 0 ? value : Map.of(name.substring(dot + 1), value);
            if (dot >= 0 && !type.getFile().equals(DescriptorProtos.getDescriptor())) {
                throw new IllegalArgumentException("a name inside braces cannot contain dots.");
            } else if (field.isRepeated()) {
                (given instanceof List<?> list ? list : List.of(given))
                        .forEach(element -> message.addRepeatedField(field, value(scope, field, element)));
            } else {
                message.setField(field, value(scope, field, given));
            }
        });
        return message.buildPartial();
    }

    private Object value(String scope, FieldDescriptor field, Object value) {
        if (field.getJavaType() == JavaType.MESSAGE) {
            return message(scope, field.getMessageType(), value);
        }
        boolean quoted = field.getJavaType() == JavaType.STRING || field.getJavaType() == JavaType.BYTE_STRING;
        return switch (value) {
            case String text -> ProtoLiterals.parse(field, text);
            case OptionElement.OptionPrimitive word
            when !quoted -> ProtoLiterals.parse(field, word.getValue().toString());
            default ->
                throw new IllegalArgumentException(
                        field.getName() + " needs one value of type " + Symbols.typeName(field) + ".");
        };
    }
}
