package io.jofka.node.registry.avro;

import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Prints data with the field names and defaults of another version. Values stay as they were written, so that none is narrowed
 * on its way to a client that could hold it.
 */
final class AvroProjection {
    private final AvroInput in;
    private final JsonOut out;
    private final JsonView view;
    private final AvroFieldHistory history;
    private final AvroToJson printer;
    private final Map<String, String> classTypes;
    private final long maxLength;

    /** How many unions with several branches enclose the current value. */
    private int unions;

    /** @param renamed the same type with the names of the newer of the two versions */
    record AliasedType(AvroType type, Schema renamed) {
        AliasedType child(int index) {
            return new AliasedType(
                    type.children[index],
                    switch (type.kind) {
                        case RECORD -> renamed.getFields().get(index).schema();
                        case UNION -> renamed.getTypes().get(index);
                        case MAP -> renamed.getValueType();
                        default -> renamed.getElementType();
                    });
        }

        /** Without null. */
        List<AliasedType> branches() {
            return type.kind == Schema.Type.UNION
                    ? IntStream.range(0, type.children.length)
                            .mapToObj(this::child)
                            .filter(branch -> branch.type.kind != Schema.Type.NULL)
                            .toList()
                    : List.of(this);
        }
    }

    AvroProjection(AvroInput in, JsonOut out, long maxBytes, JsonView view, AvroFieldHistory history) {
        this.in = in;
        this.out = out;
        this.view = view;
        this.history = history;
        this.printer = new AvroToJson(in, out, maxBytes, view);
        this.classTypes = view.reader().types();
        this.maxLength = out.length() + maxBytes;
    }

    void value(AliasedType declared, AliasedType expected, String path, int depth) {
        if (out.length() > maxLength) {
            throw new InvalidValue("The value is too large to be converted to another version of its schema.");
        }
        List<AliasedType> readers = expected.branches();
        if (readers.size() != 1) {
            union(declared, expected, path, depth);
            return;
        }
        AliasedType reader = readers.getFirst();
        AliasedType writer =
                declared.type.kind == Schema.Type.UNION ? declared.child(in.index(declared.type)) : declared;
        Schema.Type kind = writer.type.kind;
        if (kind != Schema.Type.NULL && declared.branches().size() > 1 && isOtherBranch(writer, reader)) {
            throw new InvalidValue("The value is a " + writer.type + ", which the "
                    + (view.version().isAuto() ? "class" : "reader's version") + " does not describe.");
        }
        if ((writer.type.logical instanceof AvroTime || reader.type.logical instanceof AvroTime)
                && (kind == Schema.Type.INT || kind == Schema.Type.LONG)
                && classTypes.getOrDefault(path, "").matches("(int|long).*")) {
            out.number(in.readLong());
            return;
        }
        switch (kind == reader.type.kind ? kind : Schema.Type.NULL) {
            case RECORD -> record(writer, reader, path.isEmpty() ? "" : path + ".", AvroInput.nextDepth(depth));
            case ARRAY, MAP -> items(writer, reader, path, AvroInput.nextDepth(depth));
            case ENUM -> out.string(symbol(writer.type.names.get(in.index(writer.type)), path));
            default ->
                printer.value(
                        view.version().isAuto() && isReinterpreted(writer.type, reader.type)
                                ? reader.type
                                : writer.type,
                        null,
                        depth);
        }
    }

    /** A class gets the branches as they were written. With a reader's version, each record is projected onto the branch of the same name. */
    private void union(AliasedType declared, AliasedType expected, String path, int depth) {
        if (view.version().isAuto() || declared.type.kind != Schema.Type.UNION) {
            printer.value(declared.type, null, depth);
            return;
        }
        int branch = in.index(declared.type);
        AliasedType writer = declared.child(branch);
        unions++;
        printer.branch(
                declared.type,
                branch,
                () -> value(
                        writer,
                        expected.branches().stream()
                                .filter(reader -> reader.renamed.getFullName().equals(writer.renamed.getFullName()))
                                .findFirst()
                                .orElse(writer),
                        path,
                        depth));
        unions--;
    }

    private static boolean isOtherBranch(AliasedType writer, AliasedType reader) {
        Set<Schema.Type> numbers = EnumSet.range(Schema.Type.INT, Schema.Type.DOUBLE);
        return !writer.renamed.getFullName().equals(reader.renamed.getFullName())
                && !(numbers.contains(writer.type.kind) && numbers.contains(reader.type.kind));
    }

    /** Whether the same bytes have become text, or have gained or lost a logical type. Only a class needs them in its own type. */
    private static boolean isReinterpreted(AvroType writer, AvroType reader) {
        Set<Schema.Type> texts = EnumSet.of(Schema.Type.STRING, Schema.Type.BYTES);
        return writer.kind == reader.kind
                ? writer.kind != Schema.Type.FIXED && (writer.logical == null) != (reader.logical == null)
                : texts.contains(writer.kind) && texts.contains(reader.kind);
    }

    /** The default stands in only for a symbol that the class lacks. */
    private String symbol(String written, String path) {
        List<String> known = List.of(classTypes.getOrDefault(path, "").split("[=,?\\[]", -1));
        return known.getFirst().equals("enum") && !known.contains(written)
                ? history.firstEnumDefault(path).orElse(written)
                : written;
    }

    private void record(AliasedType writer, AliasedType reader, String prefix, int depth) {
        in.count(writer.type.children.length);
        int start = out.raw('{').length();
        BitSet filled = new BitSet();
        for (Schema.Field field : writer.renamed.getFields()) {
            Schema.Field same = counterpart(field, writer, reader, prefix);
            if (same == null) {
                in.check(writer.type.children[field.pos()], depth);
            } else {
                filled.set(same.pos());
                String name = reader.type.names.get(same.pos());
                out.ascii(out.length() > start ? "," : "").string(name).raw(':');
                value(writer.child(field.pos()), reader.child(same.pos()), prefix + name, depth);
            }
        }
        for (Schema.Field field : reader.renamed.getFields()) {
            if (!filled.get(field.pos())
                    && !view.reader().aliases().containsKey(prefix + reader.type.names.get(field.pos()))) {
                String name = reader.type.names.get(field.pos());
                out.ascii(out.length() > start ? "," : "").string(name).raw(':');
                defaultValue(reader.type, field.pos(), prefix + name, depth);
            }
        }
        out.raw('}');
    }

    /** The reader's field that the class fills from this one by an alias, unless the writer has that too; otherwise the same field. */
    private Schema.@Nullable Field counterpart(
            Schema.Field written, AliasedType writer, AliasedType reader, String prefix) {
        String target = view.reader().aliases().get(prefix + written.name());
        Schema.Field aliased = target == null ? null : reader.renamed.getField(ClassFields.lastName(target));
        return aliased != null && writer.renamed.getField(aliased.name()) == null
                ? aliased
                : reader.renamed.getField(written.name());
    }

    private void defaultValue(AvroType record, int field, String path, int depth) {
        AvroType reader = record.children[field];
        AvroFieldHistory.Declaration first = history.withFirstDefault(path)
                // the same path may lead to a field of another branch
                .filter(found -> unions == 0 || found.record().name().equals(record.name()))
                .or(() -> Optional.of(new AvroFieldHistory.Declaration(record, field))
                        .filter(own -> unions > 0 && own.defaultData() != null))
                .orElseThrow(() ->
                        new InvalidValue("The record lacks '" + AvroText.shorten(path) + "', which has no default."));
        byte[] data = Objects.requireNonNull(first.record().plainDefault(first.index()));
        Schema renamed = Schema.applyAliases(first.type().schema, reader.schema);
        new AvroProjection(new AvroInput(data, 0, data.length), out, maxLength - out.length(), view, history)
                .value(new AliasedType(first.type(), renamed), new AliasedType(reader, reader.schema), path, depth);
    }

    private void items(AliasedType writer, AliasedType reader, String path, int depth) {
        printer.items(writer.type, depth, () -> value(writer.child(0), reader.child(0), path, depth));
    }
}
