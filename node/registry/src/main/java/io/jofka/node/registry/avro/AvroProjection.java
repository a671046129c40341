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
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.avro.Schema;

/**
 * Prints data with the field names and defaults of another version. Values stay as they were written, so that none is narrowed
 * on its way to a client that could hold it.
 */
final class AvroProjection {
    private final AvroInput in;
    private final JsonOut out;
    private final JsonView view;
    private final AvroToJson printer;
    private final Map<String, String> classTypes;
    private final long maxLength;

    AvroProjection(AvroInput in, JsonOut out, long maxBytes, JsonView view) {
        this.in = in;
        this.out = out;
        this.view = view;

        this.printer = new AvroToJson(in, out, maxBytes, view);
        this.classTypes = view.reader().types();
        this.maxLength = out.length() + maxBytes;
    }

    void value(AvroLineage declared, String path, int depth) {
        if (out.length() > maxLength) {
            throw new InvalidValue("The value is too large to be converted to another version of its schema.");
        }
        AvroType written = declared.writer();
        AvroType expected = Objects.requireNonNull(declared.reader());
        boolean hasChoice = AvroLineage.withoutNull(expected).size() != 1;
        if (hasChoice && view.version().isAuto()) {
            // a class gets the branches as they were written
            printer.value(written, null, depth);
            return;
        }
        int index = written.kind == Schema.Type.UNION ? in.index(written) : 0;
        AvroLineage branch = declared.branch(index);
        AvroType reader = branch.reader();
        if (reader != null && hasChoice) {
            printer.branch(expected, expected.indexOf(reader.name()), () -> branch(branch, reader, path, depth));
        } else if (reader != null) {
            branch(branch, reader, path, depth);
        } else if (hasChoice && written.kind == Schema.Type.UNION) {
            printer.branch(written, index, () -> printer.value(branch.writer(), null, depth));
        } else if (hasChoice || branch.writer().kind == Schema.Type.NULL) {
            printer.value(branch.writer(), null, depth);
        } else {
            throw new InvalidValue("The value is a " + branch.writer() + ", which the "
                    + (view.version().isAuto() ? "class" : "reader's version") + " does not describe.");
        }
    }

    private void branch(AvroLineage lineage, AvroType reader, String path, int depth) {
        AvroType writer = lineage.writer();
        if ((writer.logical instanceof AvroTime || reader.logical instanceof AvroTime)
                && (writer.kind == Schema.Type.INT || writer.kind == Schema.Type.LONG)
                && classTypes.getOrDefault(path, "").matches("(int|long).*")) {
            out.number(in.readLong());
            return;
        }
        switch (writer.kind == reader.kind ? writer.kind : Schema.Type.NULL) {
            case RECORD -> record(lineage, reader, path.isEmpty() ? "" : path + ".", AvroInput.nextDepth(depth));
            case ARRAY, MAP ->
                printer.items(
                        writer,
                        AvroInput.nextDepth(depth),
                        () -> value(lineage.child(0), path, AvroInput.nextDepth(depth)));
            case ENUM -> out.string(symbol(lineage, writer.names.get(in.index(writer)), path));
            default ->
                printer.value(
                        view.version().isAuto() && isReinterpreted(writer, reader) ? reader : writer, null, depth);
        }
    }

    /** Whether the same bytes have become text, or have gained or lost a logical type. Only a class needs them in its own type. */
    private static boolean isReinterpreted(AvroType writer, AvroType reader) {
        Set<Schema.Type> texts = EnumSet.of(Schema.Type.STRING, Schema.Type.BYTES);
        return writer.kind == reader.kind
                ? writer.kind != Schema.Type.FIXED && (writer.logical == null) != (reader.logical == null)
                : texts.contains(writer.kind) && texts.contains(reader.kind);
    }

    /** The default stands in only for a symbol that the class lacks. */
    private String symbol(AvroLineage lineage, String written, String path) {
        List<String> known = List.of(classTypes.getOrDefault(path, "").split("[=,?\\[]", -1));
        return known.getFirst().equals("enum") && !known.contains(written)
                ? lineage.firstEnumDefault().orElse(written)
                : written;
    }

    private void record(AvroLineage lineage, AvroType reader, String prefix, int depth) {
        AvroType writer = lineage.writer();
        in.count(writer.children.length);
        int start = out.raw('{').length();
        BitSet filled = new BitSet();
        for (int field = 0; field < writer.children.length; field++) {
            int same = counterpart(lineage, field, reader, prefix);
            if (same < 0) {
                in.check(writer.children[field], depth);
            } else {
                filled.set(same);
                String name = reader.names.get(same);
                out.ascii(out.length() > start ? "," : "").string(name).raw(':');
                value(lineage.child(field).readAs(reader.children[same]), prefix + name, depth);
            }
        }
        for (int field = filled.nextClearBit(0);
                field < reader.children.length;
                field = filled.nextClearBit(field + 1)) {
            String name = reader.names.get(field);
            if (!view.reader().aliases().containsKey(prefix + name)) {
                out.ascii(out.length() > start ? "," : "").string(name).raw(':');
                AvroLineage.Default first = lineage.firstDefault(field)
                        .orElseThrow(() -> new InvalidValue(
                                "The record lacks '" + AvroText.shorten(prefix + name) + "', which has no default."));
                new AvroProjection(
                                new AvroInput(first.data(), 0, first.data().length),
                                out,
                                maxLength - out.length(),
                                view)
                        .value(first.lineage(), prefix + name, depth);
            }
        }
        out.raw('}');
    }

    /** The reader's field that the class fills from this one by an alias, unless the writer has that too; otherwise the same field, or -1. */
    private int counterpart(AvroLineage lineage, int field, AvroType reader, String prefix) {
        int same = lineage.readerField(field);
        String target = view.reader()
                .aliases()
                .get(prefix + (same < 0 ? lineage.writer().names.get(field) : reader.names.get(same)));
        int aliased = target == null ? -1 : reader.indexOf(ClassFields.lastName(target));
        return aliased >= 0
                        && IntStream.range(0, lineage.writer().children.length)
                                .noneMatch(other -> lineage.readerField(other) == aliased)
                ? aliased
                : same;
    }
}
