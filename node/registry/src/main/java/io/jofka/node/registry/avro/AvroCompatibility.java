package io.jofka.node.registry.avro;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Applies Avro's rules of schema resolution, and rejects logical types that change the meaning of stored values. Compares each
 * pair of types once, without recursion.
 */
final class AvroCompatibility {
    private static final int MAX_REASONS = 20;
    private static final int MAX_PAIRS = 200_000;
    private static final int MAX_STEPS = 5_000_000;

    private record Pair(AvroType reader, AvroType writer) {}

    /** The path to a field; {@code *} stands for the items of an array or map. */
    private record FieldPath(@Nullable FieldPath parent, String name) {}

    private record Task(Pair pair, FieldPath fieldPath) {}

    private final boolean readerIsNewer;
    private final String readerSchema;
    private final String writerSchema;
    private final Set<Pair> seen = new HashSet<>();
    private final Queue<Task> tasks = new ArrayDeque<>();
    private final List<String> reasons = new ArrayList<>();
    private final Map<AvroType, Set<String>> aliases = new HashMap<>();
    private long steps;

    AvroCompatibility(boolean readerIsNewer) {
        this.readerIsNewer = readerIsNewer;
        readerSchema = readerIsNewer ? "the new schema" : "the old schema";
        writerSchema = readerIsNewer ? "the old schema" : "the new schema";
    }

    List<String> compare(AvroType reader, AvroType writer) {
        add(reader, writer, new FieldPath(null, ""));
        while (!tasks.isEmpty() && reasons.size() < MAX_REASONS) {
            if (steps > MAX_STEPS || seen.size() > MAX_PAIRS) {
                reasons.add(
                        "The schemas are too complex to compare. Keep the names of their types, or use the compatibility level NONE.");
                break;
            }
            Task task = tasks.remove();
            resolve(task.pair.reader, task.pair.writer, task.fieldPath);
        }
        return reasons;
    }

    private void add(AvroType reader, AvroType writer, FieldPath fieldPath) {
        boolean byPosition = reader.schema.isUnion()
                && writer.schema.isUnion()
                && differOnlyInNamespaces(reader.branches(), writer.branches());
        for (int i = 0; i < writer.branches().size(); i++) {
            steps++;
            Pair pair = new Pair(
                    byPosition ? reader.branches().get(i) : reader,
                    writer.branches().get(i));
            if (seen.size() <= MAX_PAIRS && seen.add(pair)) {
                tasks.add(new Task(pair, fieldPath));
            }
        }
    }

    /** Avro's reader does not look up the branches of such unions by name. */
    private boolean differOnlyInNamespaces(List<AvroType> readers, List<AvroType> writers) {
        boolean same = readers.size() == writers.size();
        for (int i = 0; same && i < readers.size(); i++) {
            AvroType reader = readers.get(i);
            AvroType writer = writers.get(i);
            same = reader.kind == writer.kind
                    && reader.children.length == 0
                    && reader.schema.getName().equals(writer.schema.getName());
            steps += same ? reader.names.size() : 0;
            same = same && reader.names.equals(writer.names);
        }
        return same;
    }

    private void resolve(AvroType reader, AvroType writer, FieldPath fieldPath) {
        if (reader.kind == Schema.Type.UNION) {
            union(reader, writer, fieldPath);
        } else if (reader.kind != writer.kind && !isPromotable(reader, writer)) {
            reportMismatch(
                    fieldPath, "TYPE_MISMATCH", reader, writer, "Keep the type, or add a new field with a default.");
        } else if (AvroType.isNamed(reader.kind) && !namesMatch(reader, writer)) {
            reportMismatch(
                    fieldPath,
                    "NAME_MISMATCH",
                    reader.name(),
                    writer.name(),
                    readerIsNewer ? "Add the old name to \"aliases\"." : "Keep the name.");
        } else if (changesMeaning(reader, writer)) {
            reportMismatch(
                    fieldPath,
                    "LOGICAL_TYPE_MISMATCH",
                    reader,
                    writer,
                    "Values would change their meaning. Keep the type with its scale or unit, or add a new field with a default.");
        } else if (reader.kind == Schema.Type.FIXED && reader.schema.getFixedSize() != writer.schema.getFixedSize()) {
            reportMismatch(
                    fieldPath,
                    "FIXED_SIZE_MISMATCH",
                    "size " + reader.schema.getFixedSize(),
                    "size " + writer.schema.getFixedSize(),
                    "Keep the size.");
        } else {
            switch (reader.kind) {
                case RECORD -> fields(reader, writer, fieldPath);
                case ENUM -> symbols(reader, writer, fieldPath);
                case ARRAY, MAP -> add(reader.children[0], writer.children[0], new FieldPath(fieldPath, "*"));
                default -> {}
            }
        }
    }

    private static boolean changesMeaning(AvroType reader, AvroType writer) {
        if (reader.logical != null && writer.logical != null) {
            return !reader.logical.canRead(writer.logical);
        }
        // Strings and bytes read each other, but the bytes of a decimal are not its text.
        return reader.kind != writer.kind
                && (reader.logical instanceof AvroDecimal || writer.logical instanceof AvroDecimal);
    }

    private static boolean isPromotable(AvroType reader, AvroType writer) {
        return switch (reader.kind) {
            case LONG -> writer.kind == Schema.Type.INT;
            case FLOAT -> writer.kind == Schema.Type.INT || writer.kind == Schema.Type.LONG;
            case DOUBLE ->
                writer.kind == Schema.Type.INT || writer.kind == Schema.Type.LONG || writer.kind == Schema.Type.FLOAT;
            case STRING -> writer.kind == Schema.Type.BYTES;
            case BYTES -> writer.kind == Schema.Type.STRING;
            default -> false;
        };
    }

    private boolean namesMatch(AvroType reader, AvroType writer) {
        return reader.schema.getName().equals(writer.schema.getName()) || hasAlias(reader, writer);
    }

    private boolean hasAlias(AvroType reader, AvroType writer) {
        return aliases.computeIfAbsent(reader, type -> type.schema.getAliases()).contains(writer.name());
    }

    /** Takes the branch that a reader takes: that of the same name, otherwise the first that matches. */
    private void union(AvroType reader, AvroType writer, FieldPath fieldPath) {
        int branch = reader.indexOf(writer.name());
        for (int i = 0; branch < 0 && i < reader.children.length; i++) {
            steps++;
            AvroType candidate = reader.children[i];
            // In a union, Avro's reader does not find an enum or fixed type whose namespace has changed.
            boolean renamed = candidate.kind == writer.kind
                    && (writer.kind != Schema.Type.RECORD
                            ? hasAlias(candidate, writer)
                            : namesMatch(candidate, writer));
            if (renamed || isPromotable(candidate, writer)) {
                branch = i;
            }
        }
        if (branch >= 0) {
            add(reader.children[branch], writer, fieldPath);
        } else {
            reportMismatch(
                    fieldPath,
                    "MISSING_UNION_BRANCH",
                    reader,
                    writer,
                    readerIsNewer
                            ? "Add that type to the union, or its full name to the \"aliases\" of a branch."
                            : "Put that type in a new field.");
        }
    }

    private void fields(AvroType reader, AvroType writer, FieldPath record) {
        for (Schema.Field field : reader.schema.getFields()) {
            if (steps > MAX_STEPS && !tasks.isEmpty()) {
                return; // the next task reports it
            }
            steps += 1 + field.aliases().size();
            FieldPath fieldPath = new FieldPath(record, field.name());
            int source = writer.indexOf(field.name());
            for (String alias : field.aliases()) {
                int other = writer.indexOf(alias);
                if (other >= 0 && source >= 0 && other != source) {
                    report(
                            fieldPath,
                            "AMBIGUOUS_ALIAS",
                            "its name and aliases match several fields of " + writerSchema,
                            "Remove the alias or one of the fields.");
                }
                source = source < 0 ? other : source;
            }
            if (source >= 0 && needsIgnoredAlias(reader, writer, field)) {
                report(
                        fieldPath,
                        "READER_FIELD_MISSING_DEFAULT_VALUE",
                        "its alias has no effect, since the namespace of its record differs",
                        readerIsNewer
                                ? "Add " + AvroText.shorten(writer.name()) + " to the \"aliases\" of the record."
                                : "Keep the namespace.");
            } else if (source >= 0) {
                add(reader.children[field.pos()], writer.children[source], fieldPath);
            } else if (reader.defaults[field.pos()] == null) {
                report(
                        fieldPath,
                        "READER_FIELD_MISSING_DEFAULT_VALUE",
                        "it has no default in " + readerSchema + " and is missing in " + writerSchema,
                        readerIsNewer
                                ? "Give it a default."
                                : "Keep it, or give it a default in a version before you remove it.");
            }
        }
    }

    /** Avro's reader applies the aliases of fields only to a record whose full name or alias matches. */
    private boolean needsIgnoredAlias(AvroType reader, AvroType writer, Schema.Field field) {
        return writer.indexOf(field.name()) < 0
                && reader.defaults[field.pos()] == null
                && !reader.name().equals(writer.name())
                && !hasAlias(reader, writer);
    }

    private void symbols(AvroType reader, AvroType writer, FieldPath fieldPath) {
        steps += writer.names.size();
        if (reader.schema.getEnumDefault() != null) {
            return;
        }
        List<String> missing = writer.names.stream()
                .filter(symbol -> reader.indexOf(symbol) < 0)
                .toList();
        if (!missing.isEmpty()) {
            report(
                    fieldPath,
                    "MISSING_ENUM_SYMBOLS",
                    reader + " in " + readerSchema + " lacks the symbols " + AvroText.list(missing),
                    readerIsNewer
                            ? "Keep them, or give the enum a default."
                            : "Give the enum a default in a version before you add them.");
        }
    }

    private void reportMismatch(FieldPath fieldPath, String rule, Object reader, Object writer, String remedy) {
        report(
                fieldPath,
                rule,
                reader + " in " + readerSchema + " cannot read " + writer + " in " + writerSchema,
                remedy);
    }

    private void report(FieldPath fieldPath, String rule, String problem, String remedy) {
        if (reasons.size() < MAX_REASONS) {
            List<String> path = new ArrayList<>();
            for (FieldPath at = fieldPath; at != null; at = at.parent) {
                path.add(AvroText.shorten(at.name));
            }
            String where = fieldPath.parent == null
                    ? "Top-level type"
                    : "Field " + AvroText.shorten(String.join("/", path.reversed()));
            reasons.add(where + ": " + problem + " (" + rule + "). " + remedy);
        }
    }
}
