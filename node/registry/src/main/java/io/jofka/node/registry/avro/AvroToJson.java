package io.jofka.node.registry.avro;

import io.jofka.node.registry.avro.AvroUnion.Shape;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.LargeNumbers;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Prints data as plain JSON, or in Avro's own JSON encoding. */
final class AvroToJson {
    private final AvroInput in;
    private final JsonOut out;
    private final int origin;
    private final long maxBytes;
    private final boolean longsAsStrings;
    private final boolean largeAsStrings;
    private final boolean marksUnions;
    private final boolean isStandard;

    AvroToJson(AvroInput in, JsonOut out, long maxBytes, JsonView view) {
        in.acceptsAnyUuid = true;
        this.in = in;
        this.out = out;
        this.origin = out.length();
        this.maxBytes = maxBytes;
        this.longsAsStrings = view.longs() == JsonView.Longs.STRINGS || view.longs() == JsonView.Longs.SCHEMA_STRINGS;
        this.largeAsStrings = view.longs() == JsonView.Longs.SAFE;
        this.marksUnions = view.marksUnions();
        this.isStandard = view.isStandard();
    }

    /** @param fields those to print if the value is a record; null for all */
    void value(AvroType type, @Nullable Set<String> fields, int depth) {
        if (out.length() - origin > maxBytes) {
            throw new InvalidValue("The value expands to more than " + maxBytes + " bytes of JSON.");
        }
        if (type.logical != null && type.kind != Schema.Type.STRING && !isStandard) {
            String text = type.logical.read(type, in);
            scalar(
                    text,
                    Shape.of(type) == Shape.NUMBER
                            && !longsAsStrings
                            && (!largeAsStrings || LargeNumbers.isSafe(new BigDecimal(text))));
            return;
        }
        switch (type.kind) {
            case NULL -> out.ascii("null");
            case BOOLEAN -> out.ascii(Boolean.toString(in.readBoolean()));
            case INT -> out.number(in.readInt());
            case LONG -> {
                long value = in.readLong();
                if (longsAsStrings || (largeAsStrings && !LargeNumbers.isSafe(value))) {
                    out.raw('"').number(value).raw('"');
                } else {
                    out.number(value);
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
            case BYTES, FIXED -> bytes(in.bytes(type), in.position());
            case STRING -> out.tryString(in.data, in.string(), in.position());
            case ENUM -> label(type, in.index(type));
            case RECORD -> record(type, fields, AvroInput.nextDepth(depth));
            case ARRAY, MAP -> items(type, AvroInput.nextDepth(depth));
            case UNION -> union(type, fields, depth);
        }
    }

    private void bytes(int from, int to) {
        if (isStandard) {
            out.string(new String(in.data, from, to - from, StandardCharsets.ISO_8859_1));
        } else {
            out.base64(in.data, from, to);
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

    private void record(AvroType type, @Nullable Set<String> fields, int depth) {
        in.count(type.children.length);
        int start = out.raw('{').length();
        for (int i = 0; i < type.children.length; i++) {
            try {
                if (fields != null && !fields.contains(type.names.get(i))) {
                    in.check(type.children[i], depth);
                    continue;
                }
                if (out.length() > start) {
                    out.raw(',');
                }
                label(type, i).raw(':');
                value(type.children[i], null, depth);
            } catch (InvalidValue invalid) {
                throw invalid.within(AvroText.shorten(type.names.get(i)));
            }
        }
        out.raw('}');
    }

    private void items(AvroType type, int depth) {
        items(type, depth, () -> value(type.children[0], null, depth));
    }

    /** @param item reads and prints the next value */
    void items(AvroType type, int depth, Runnable item) {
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
            item.run();
        });
        out.raw(map ? '}' : ']');
    }

    /** Makes the long or decimal at the end of the output a number, because as a string or in a wrapper it would select another union branch. */
    private void unquoteExactNumber(int start) {
        if (out.array()[start] != '"') {
            return;
        }
        String text = new String(out.array(), start + 1, out.length() - start - 2, StandardCharsets.US_ASCII);
        BigDecimal value = new BigDecimal(text);
        double rounded = value.doubleValue();
        if (Double.isInfinite(rounded) || BigDecimal.valueOf(rounded).compareTo(value) != 0) {
            throw new InvalidValue("JavaScript would round this number, and its union has no way to write it as a"
                    + " string. Read it with longs=number.");
        }
        out.length(start);
        out.ascii(text);
    }

    private void union(AvroType type, @Nullable Set<String> fields, int depth) {
        int branch = in.index(type);
        if (isStandard && depth == 0) {
            // a REST Proxy prints the value that it has decoded, which no longer knows its union
            value(type.children[branch], null, depth);
            return;
        }
        if (isStandard && type.children[branch].kind != Schema.Type.NULL) {
            out.raw('{');
            label(type, branch).raw(':');
            value(type.children[branch], null, depth);
            out.raw('}');
            return;
        }
        branch(type, branch, () -> value(type.children[branch], type.union().ambiguous ? null : fields, depth));
    }

    /** @param content reads and prints the value, which gets a wrapper if it needs one */
    void branch(AvroType type, int branch, Runnable content) {
        AvroUnion union = type.union();
        AvroType chosen = type.children[branch];
        boolean looksLikeOther = (longsAsStrings || largeAsStrings)
                && chosen.isLongOrDecimal()
                && union.branchForShape(Shape.STRING) != branch;
        int start = out.length();
        content.run();
        if (looksLikeOther && union.isMemberName(type.names.get(branch))) {
            unquoteExactNumber(start);
            return;
        }
        if ((looksLikeOther && (longsAsStrings || out.array()[start] == '"'))
                || (union.ambiguous
                        && (union.branchForShape(Shape.startingWith(out.array()[start])) != branch
                                || union.branchOfWrapper(out.array(), start, out.length()) != AvroUnion.NONE))) {
            // Appends the opening of the wrapper, then moves it in front of the value.
            int end = out.length();
            out.ascii(marksUnions ? "{ " : "{");
            label(type, branch).raw(':');
            byte[] opening = Arrays.copyOfRange(out.array(), end, out.length());
            System.arraycopy(out.array(), start, out.array(), start + opening.length, end - start);
            System.arraycopy(opening, 0, out.array(), start, opening.length);
            out.raw('}');
        }
    }
}
