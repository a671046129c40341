package io.jofka.node.registry.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The messages that a record can be, and the indexes before its data that select one. */
final class MessageIndexes {
    /** Smaller bytes would be tags of field 0, so they can only begin indexes. */
    private static final int SMALLEST_TAG = 8;

    private final FileDescriptor file;
    private final MessageTypes types;
    private final Map<String, MessageType> byName = new LinkedHashMap<>();
    private final Map<String, List<MessageType>> bySimpleName;
    private final List<String> names;
    private final List<Position> topLevel;

    private record Position(MessageType type, List<Position> nested) {}

    MessageIndexes(FileDescriptor root, MessageTypes types) {
        FileDescriptor declaring = root; // a file that only re-exports another one stands for it
        while (declaring.getMessageTypes().isEmpty()
                && declaring.getPublicDependencies().size() == 1) {
            declaring = declaring.getPublicDependencies().getFirst();
        }
        file = declaring;
        this.types = types;
        topLevel = positions(file.getMessageTypes());
        names = List.copyOf(byName.keySet());
        bySimpleName = byName.values().stream().collect(Collectors.groupingBy(type -> type.descriptor.getName()));
    }

    /**
     * Map entries count, as for protoc. But no record is a map entry, so its index comes from a client that skips them, and
     * stands for the message which that client means.
     */
    private List<Position> positions(List<Descriptor> messages) {
        List<Position> declared = new ArrayList<>();
        for (Descriptor message : messages) {
            if (!message.getOptions().getMapEntry()) {
                byName.put(message.getFullName(), types.of(message));
                declared.add(new Position(types.of(message), positions(message.getNestedTypes())));
            }
        }
        List<Position> all = Arrays.asList(declared.toArray(new Position[messages.size()]));
        declared.forEach(position -> all.set(position.type().descriptor.getIndex(), position));
        return all;
    }

    String packageName() {
        return file.getPackage();
    }

    List<String> names() {
        return names;
    }

    @Nullable
    MessageType find(String fullName) {
        return byName.get(fullName);
    }

    MessageType named(@Nullable String name) {
        if (name == null) {
            return first();
        }
        MessageType found = find(name.startsWith(".") ? name.substring(1) : name);
        found = found != null ? found : find(packageName() + "." + name);
        List<MessageType> matches = found != null ? List.of(found) : bySimpleName.getOrDefault(name, List.of());
        if (matches.size() != 1) {
            throw new InvalidValue("The schema has %s named %.200s. Use one of: %s."
                    .formatted(
                            matches.isEmpty() ? "no message" : "several messages",
                            name,
                            JsonScalars.formatChoices(
                                    matches.isEmpty()
                                            ? names
                                            : matches.stream()
                                                    .map(MessageType::name)
                                                    .toList(),
                                    each -> each)));
        }
        return matches.getFirst();
    }

    private MessageType first() {
        if (topLevel.isEmpty()) {
            throw new InvalidValue("The schema declares no message.");
        }
        return topLevel.getFirst().type();
    }

    /** Moves past the indexes. Data without them, as kafkajs writes it, is the first message. */
    MessageType read(WireReader in, int end) {
        int start = in.at;
        if (start == end) {
            return first();
        }
        if ((in.data[start] & 0xff) < SMALLEST_TAG) {
            MessageType type = follow(in, end);
            if (type == null) {
                throw new InvalidValue("The message indexes are negative or select no message of the schema.");
            }
            return type;
        }
        // A tag, or the count of four or more indexes.
        try {
            MessageType type = follow(in, end);
            if (type != null) {
                new WireCheck(new WireReader(in.data, in.at), types).message(type, end, 1);
                return type;
            }
        } catch (InvalidValue _) {
            // It was a tag.
        }
        in.at = start;
        return first();
    }

    private @Nullable MessageType follow(WireReader in, int end) {
        long count = CodedInputStream.decodeZigZag64(in.varint(end));
        MessageType type = count == 0 ? first() : null;
        List<Position> level = topLevel;
        for (long i = 0; i < count; i++) {
            long index = CodedInputStream.decodeZigZag64(in.varint(end));
            Position position = index < 0 || index >= level.size() ? null : level.get((int) index);
            if (position == null) {
                return null;
            }
            type = position.type();
            level = position.nested();
        }
        return type;
    }

    static void write(MessageType type, WireWriter out) {
        List<Integer> path = new ArrayList<>();
        for (Descriptor message = type.descriptor; message != null; message = message.getContainingType()) {
            path.addFirst(message.getIndex());
        }
        if (!path.equals(List.of(0))) {
            path.addFirst(path.size());
        }
        path.forEach(number -> out.varint(CodedOutputStream.encodeZigZag32(number)));
    }
}
