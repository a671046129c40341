package io.jofka.node.registry.avro;

import io.jofka.node.registry.avro.AvroUnion.Shape;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Prints data as plain JSON. */
final class AvroToJson {
    private final AvroInput in;
    private final JsonOut out;
    private final int origin;
    private final long maxBytes;
    private final JsonView view;
    private final boolean longsAsStrings;

    /** @param origin the length of the output from which {@code maxBytes} counts */
    AvroToJson(AvroInput in, JsonOut out, int origin, long maxBytes, JsonView view) {
        this.in = in;
        this.out = out;
        this.origin = origin;
        this.maxBytes = maxBytes;
        this.view = view;
        this.longsAsStrings = view.longs() == JsonView.Longs.STRINGS;
    }

    /**
     * @param reader the type at this place in the version whose field names and defaults apply; null for none
     * @param fields those to print if the value is a record; null for all
     */
    void value(AvroType type, @Nullable AvroType reader, @Nullable Set<String> fields, int depth) {
        if (out.length() - origin > maxBytes) {
            throw new InvalidValue("The value expands to more than " + maxBytes + " bytes of JSON.");
        }
        if (type.logical != null) {
            scalar(type.logical.read(type, in), Shape.of(type) == Shape.NUMBER && !longsAsStrings);
            return;
        }
        switch (type.kind) {
            case NULL -> out.ascii("null");
            case BOOLEAN -> out.ascii(Boolean.toString(in.readBoolean()));
            case INT -> out.number(in.readInt());
            case LONG -> {
                if (longsAsStrings) {
                    out.raw('"').number(in.readLong()).raw('"');
                } else {
                    out.number(in.readLong());
                }
            }
            case FLOAT -> {
                float value = Float.intBitsToFloat((int) in.littleEndian(Float.BYTES));
                scalar(Float.toString(value), Float.isFinite(value));
            }
            case DOUBLE -> {
                double value = Double.longBitsToDouble(in.littleEndian(Double.BYTES));
                scalar(Double.toString(value), Double.isFinite(value));
            }
            case BYTES, FIXED -> out.base64(in.data, in.bytes(type), in.position());
            case STRING -> out.tryString(in.data, in.string(), in.position());
            case ENUM -> label(type, in.index(type));
            case RECORD -> record(type, reader == null ? null : reader.readerOf(type), fields, AvroInput.deeper(depth));
            case ARRAY, MAP -> items(type, reader == null ? null : reader.readerOf(type), AvroInput.deeper(depth));
            case UNION -> union(type, reader, fields, depth);
        }
    }

    private void scalar(String text, boolean number) {
        if (number) {
            out.ascii(text);
        } else {
            out.raw('"').ascii(text).raw('"');
        }
    }

    private JsonOut label(AvroType type, int index) {
        return out.raw(type.labels[index], 0, type.labels[index].length);
    }

    private void record(AvroType type, @Nullable AvroType reader, @Nullable Set<String> fields, int depth) {
        in.count(type.children.length);
        int start = out.raw('{').length();
        BitSet present = reader == null ? null : new BitSet();
        for (int i = 0; i < type.children.length; i++) {
            try {
                if (fields != null && !fields.contains(type.names.get(i))) {
                    in.check(type.children[i], depth);
                    continue;
                }
                if (out.length() > start) {
                    out.raw(',');
                }
                int match = reader == null ? -1 : reader.fieldFor(type.names.get(i));
                if (reader != null && present != null && match >= 0) {
                    present.set(match);
                    label(reader, match).raw(':');
                    value(type.children[i], reader.children[match], null, depth);
                } else {
                    label(type, i).raw(':');
                    value(type.children[i], null, null, depth);
                }
            } catch (InvalidValue invalid) {
                throw invalid.within(AvroText.shorten(type.names.get(i)));
            }
        }
        if (reader != null && present != null) {
            defaults(reader, present, start, depth);
        }
        out.raw('}');
    }

    /** Adds the fields that the reader expects and the data lacks. */
    private void defaults(AvroType reader, BitSet present, int start, int depth) {
        for (int i = present.nextClearBit(0); i < reader.children.length; i = present.nextClearBit(i + 1)) {
            String name = reader.names.get(i);
            if (view.reader().names().contains(name)) {
                byte[] data = reader.defaults[i];
                if (data == null) {
                    throw new InvalidValue("The record's version of the schema lacks this field, which has no default.")
                            .within(AvroText.shorten(name));
                }
                if (out.length() > start) {
                    out.raw(',');
                }
                label(reader, i).raw(':');
                new AvroToJson(new AvroInput(data, 0, data.length), out, origin, maxBytes, view)
                        .value(reader.children[i], null, null, depth);
            }
        }
    }

    private void items(AvroType type, @Nullable AvroType reader, int depth) {
        boolean map = type.kind == Schema.Type.MAP;
        out.raw(map ? '{' : '[');
        in.items(type, depth, (index, keyStart) -> {
            if (index > 0) {
                out.raw(',');
            }
            if (map) {
                out.tryString(in.data, keyStart, in.position());
                out.raw(':');
            }
            value(type.children[0], reader == null ? null : reader.children[0], null, depth);
        });
        out.raw(map ? '}' : ']');
    }

    /** For a long or decimal whose string and whose wrapper would both mean another branch of its union. */
    private void exactNumber(AvroType type) {
        String text = type.logical == null ? Long.toString(in.readLong()) : type.logical.read(type, in);
        BigDecimal value = new BigDecimal(text);
        double rounded = value.doubleValue();
        if (Double.isInfinite(rounded) || BigDecimal.valueOf(rounded).compareTo(value) != 0) {
            throw new InvalidValue("JavaScript would round this number, and its union has no way to write it as a"
                    + " string. Read it with longs=number.");
        }
        out.ascii(text);
    }

    private void union(AvroType type, @Nullable AvroType reader, @Nullable Set<String> fields, int depth) {
        int branch = in.index(type);
        AvroUnion union = type.union();
        AvroType chosen = type.children[branch];
        boolean looksLikeOther = longsAsStrings && chosen.isLongOrDecimal() && union.bare(Shape.STRING) != branch;
        if (looksLikeOther && union.isMemberName(type.names.get(branch))) {
            exactNumber(chosen);
            return;
        }
        int start = out.length();
        value(chosen, reader, union.ambiguous ? null : fields, depth);
        if (looksLikeOther
                || (union.ambiguous
                        && (union.bare(Shape.startingWith(out.array()[start])) != branch
                                || union.wrapped(out.array(), start, out.length()) != AvroUnion.NONE))) {
            // Appends the opening of the wrapper, then moves it in front of the value.
            int end = out.length();
            out.raw('{');
            label(type, branch).raw(':');
            byte[] opening = Arrays.copyOfRange(out.array(), end, out.length());
            System.arraycopy(out.array(), start, out.array(), start + opening.length, end - start);
            System.arraycopy(opening, 0, out.array(), start, opening.length);
            out.raw('}');
        }
    }
}
