package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages and extensions of some files and of all that they import. */
final class Symbols {
    final List<Descriptor> messages = new ArrayList<>();
    final Map<String, FieldDescriptor> extensions = new LinkedHashMap<>();
    private final List<FileDescriptor> roots;
    private final Set<FileDescriptor> seen = new HashSet<>();
    private @Nullable ExtensionRegistry registry;

    Symbols(Collection<FileDescriptor> files) {
        roots = List.copyOf(files);
        files.forEach(this::add);
    }

    private void add(FileDescriptor file) {
        if (seen.add(file)) {
            messages.addAll(messagesOf(file));
            extensionsOf(file).forEach(field -> extensions.putIfAbsent(field.getFullName(), field));
            file.getDependencies().forEach(this::add);
        }
    }

    FileDescriptor root() {
        return roots.getFirst();
    }

    ExtensionRegistry extensionRegistry() {
        if (registry == null) {
            registry = ExtensionRegistry.newInstance();
            for (FieldDescriptor field :
                    List.copyOf(extensions.values()).reversed()) { // the nearest file wins a number
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    registry.add(field, DynamicMessage.getDefaultInstance(field.getMessageType()));
                } else {
                    registry.add(field);
                }
            }
        }
        return registry;
    }

    /** The top-level messages of a file, followed by the nested ones. */
    static List<Descriptor> messagesOf(FileDescriptor file) {
        var all = new ArrayList<>(file.getMessageTypes());
        for (int i = 0; i < all.size(); i++) {
            all.addAll(all.get(i).getNestedTypes());
        }
        return all;
    }

    static List<FieldDescriptor> extensionsOf(FileDescriptor file) {
        var all = new ArrayList<>(file.getExtensions());
        messagesOf(file).forEach(message -> all.addAll(message.getExtensions()));
        return all;
    }

    /** Searches from the innermost scope outwards. */
    @Nullable
    FieldDescriptor extension(String scope, String name) {
        for (int end = scope.length(); end > 0 && !name.startsWith("."); end = scope.lastIndexOf('.', end - 1)) {
            FieldDescriptor found = extensions.get(scope.substring(0, end) + "." + name);
            if (found != null) {
                return found;
            }
        }
        return extensions.get(name.startsWith(".") ? name.substring(1) : name);
    }

    static String typeName(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    /** Drops underscores and capitalizes what follows them, which gives a field's default JSON name. */
    static String camelCase(String name) {
        var out = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') {
                out.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
            }
        }
        return out.toString();
    }

    static String mapEntryName(String field) {
        return camelCase("_" + field) + "Entry";
    }
}
