package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Bounds the memory of descriptors, in which every declaration repeats the names of all that enclose it. */
final class DeclarationBudget {
    static final int MAX_NAME = 1024;
    private static final int MAX_DECLARATIONS = 50_000;
    private static final int MAX_CHARACTERS = 4 << 20;
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");

    private int declarations;
    private long characters;

    static String packageName(String name) {
        if (!name.isEmpty()
                && (name.length() > MAX_NAME
                        || !Stream.of(name.split("\\.", -1)).allMatch(IDENTIFIER.asMatchPredicate()))) {
            throw new InvalidSchema("The package must be identifiers separated by dots, at most 1,024 characters.");
        }
        return name;
    }

    /** Counts a declaration and returns its full name. */
    String declare(String scope, String name) {
        String fullName = scope.isEmpty() ? name : scope + "." + name;
        if (fullName.length() > MAX_NAME) {
            throw new InvalidSchema("The name %.80s... is longer than 1,024 characters.".formatted(fullName));
        }
        count(fullName);
        return fullName;
    }

    /** Counts everything in a descriptor that has a name. */
    void declareAll(String scope, Message parent) {
        parent.getAllFields().forEach((field, children) -> {
            if (field.isRepeated() && field.getJavaType() == JavaType.MESSAGE) {
                FieldDescriptor name = field.getMessageType().findFieldByName("name");
                for (Object element : (List<?>) children) {
                    Message child = (Message) element;
                    declareAll(declare(scope, name == null ? "" : (String) child.getField(name)), child);
                }
            }
        });
    }

    void count(String text) {
        if (++declarations > MAX_DECLARATIONS) {
            throw new InvalidSchema("The schema and its imports have more than 50,000 declarations and options.");
        }
        countChars(text);
    }

    String countChars(String text) {
        characters += text.length();
        if (characters > MAX_CHARACTERS) {
            throw new InvalidSchema("The full names and options of the schema and its imports exceed 4 MiB.");
        }
        return text;
    }
}
