package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.protobuf.MessageType.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds why one schema cannot read the records of another. Messages are matched by name, fields by number. */
final class ProtobufCompatibility {
    private static final int MAX_REASONS = 100;
    private static final String NEW_NUMBER = "Keep the field as it was, and add one with a new number.";

    private record Pair(MessageType reader, MessageType writer) {}

    private final boolean readerIsNewer;
    private final List<String> reasons = new ArrayList<>();
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();
    private final Map<List<EnumDescriptor>, Boolean> coveredEnums = new HashMap<>();

    ProtobufCompatibility(boolean readerIsNewer) {
        this.readerIsNewer = readerIsNewer;
    }

    List<String> compare(MessageIndexes reader, MessageIndexes writer) {
        if (!reader.packageName().equals(writer.packageName())) {
            return List.of("The package " + changed('"' + reader.packageName() + '"', '"' + writer.packageName() + '"')
                    + " Keep the package, or use a new subject.");
        }
        for (String name : writer.names()) {
            MessageType message = reader.find(name);
            if (message == null) {
                report(
                        "Message " + name,
                        readerIsNewer
                                ? "was removed, but records may have this type. Keep the message."
                                : "was added, and the old schema cannot read records of this type. Declare it in an imported file.");
            } else {
                enqueue(message, writer.named(name));
            }
        }
        while (!pending.isEmpty() && reasons.size() < MAX_REASONS) {
            Pair pair = pending.removeFirst();
            message(pair.reader(), pair.writer());
        }
        return reasons;
    }

    private void enqueue(MessageType reader, MessageType writer) {
        var pair = new Pair(reader, writer);
        if (seen.add(pair)) {
            pending.add(pair);
        }
    }

    private void message(MessageType reader, MessageType writer) {
        Map<Integer, Field> firstOfOneof = new HashMap<>();
        Set<Integer> survivingOneofs = new HashSet<>();
        for (Field read : reader.fields) {
            Field written = writer.field(read.number);
            if (read.required && (written == null || !written.required)) {
                report(
                        read,
                        readerIsNewer
                                ? "is required, but old records may lack it. Make it optional."
                                : "is required by the old schema. Keep it required.");
            }
            if (written == null) {
                continue;
            }
            field(read, written);
            survivingOneofs.add(written.oneof);
            Field other = read.oneof < 0 ? null : firstOfOneof.putIfAbsent(read.oneof, written);
            if (other != null && (written.oneof < 0 || written.oneof != other.oneof)) {
                report(
                        read,
                        readerIsNewer
                                ? "now shares a oneof with " + other.name
                                        + ", but old records may have both. Keep them apart."
                                : "no longer shares a oneof with " + other.name
                                        + ", so the old schema would lose one. Keep them together.");
            }
        }
        for (Field written : writer.fields) {
            if (reader.field(written.number) != null) {
                continue;
            }
            if (written.required) {
                report(
                        written,
                        readerIsNewer
                                ? "is required and was removed. Keep it."
                                : "was added as required. Make it optional.");
            } else if (written.oneof >= 0 && survivingOneofs.contains(written.oneof)) {
                report(
                        written,
                        readerIsNewer
                                ? "was removed from a oneof, which would look unset in old records. Keep the field."
                                : "was added to a oneof, which would look unset to the old schema. Add it outside the oneof.");
            }
        }
    }

    private void field(Field read, Field written) {
        if (!encoding(read).equals(encoding(written))) {
            report(read, changed(type(read), type(written)) + " " + NEW_NUMBER);
        } else if (read.type == FieldDescriptor.Type.STRING && written.type == FieldDescriptor.Type.BYTES) {
            report(read, changed(type(read), type(written)) + " Bytes need not be valid UTF-8. " + NEW_NUMBER);
        } else if (written.packable && !read.repeated) {
            report(read, changed(type(read), type(written)) + " A list cannot be read as one number. " + NEW_NUMBER);
        } else if (read.required && read.closedEnum && !coversEnum(read, written)) {
            report(
                    read,
                    "is required, and its enum in the " + (readerIsNewer ? "new" : "old")
                            + " schema lacks values that records may have. Keep the values as they were.");
        } else if (read.message != null) {
            enqueue(read.message, written.messageType());
        }
    }

    private boolean coversEnum(Field read, Field written) {
        return written.closedEnum
                && coveredEnums.computeIfAbsent(
                        List.of(read.descriptor.getEnumType(), written.descriptor.getEnumType()),
                        enums -> enums.get(1).getValues().stream()
                                .allMatch(value -> enums.get(0).findValueByNumber(value.getNumber()) != null));
    }

    /** Equal for types that can replace each other. */
    private static String encoding(Field field) {
        return switch (field.type) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> "varint";
            case SINT32, SINT64 -> "zigzag";
            case FIXED32, SFIXED32 -> "fixed32";
            case FIXED64, SFIXED64 -> "fixed64";
            case STRING, BYTES -> "bytes";
            case FLOAT, DOUBLE, MESSAGE, GROUP ->
                field.map ? "map" : field.type + " " + Symbols.typeName(field.descriptor);
        };
    }

    private static String type(Field field) {
        return field.map
                ? "a map"
                : (field.repeated ? "repeated " : "")
                        + (field.type == FieldDescriptor.Type.GROUP ? "group " : "")
                        + Symbols.typeName(field.descriptor);
    }

    private String changed(String inReader, String inWriter) {
        return "changed from " + (readerIsNewer ? inWriter + " to " + inReader : inReader + " to " + inWriter) + ".";
    }

    private void report(Field field, String reason) {
        report("Field " + field.descriptor.getFullName() + " (" + field.number + ")", reason);
    }

    private void report(String subject, String reason) {
        if (reasons.size() < MAX_REASONS) {
            reasons.add(subject + " " + reason);
        }
    }
}
