package io.jofka.node.registry.avro;

import io.jofka.node.registry.avro.AvroUnion.Shape;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.Arrays;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Prints data as plain JSON. */
final class AvroToJson {
    private final AvroInput in;
    private final JsonOut out;
    private final int origin;
    private final long maxBytes;

    AvroToJson(AvroInput in, JsonOut out, long maxBytes) {
        this.in = in;
        this.out = out;
        this.origin = out.length();
        this.maxBytes = maxBytes;
    }

    /** @param fields those to print if the value is a record; null for all */
    void value(AvroType type, @Nullable Set<String> fields, int depth) {
        if (out.length() - origin > maxBytes) {
            throw new InvalidValue("The value expands to more than " + maxBytes + " bytes of JSON.");
        }
        if (type.logical != null) {
            scalar(type.logical.read(type, in), Shape.of(type) == Shape.NUMBER);
            return;
        }
        switch (type.kind) {
            case NULL -> out.ascii("null");
            case BOOLEAN -> out.ascii(Boolean.toString(in.readBoolean()));
            case INT -> out.number(in.readInt());
            case LONG -> out.number(in.readLong());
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
            case RECORD -> record(type, fields, AvroInput.deeper(depth));
            case ARRAY, MAP -> items(type, AvroInput.deeper(depth));
            case UNION -> union(type, fields, depth);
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
            value(type.children[0], null, depth);
        });
        out.raw(map ? '}' : ']');
    }

    private void union(AvroType type, @Nullable Set<String> fields, int depth) {
        int branch = in.index(type);
        AvroUnion union = type.union();
        int start = out.length();
        value(type.children[branch], union.ambiguous ? null : fields, depth);
        if (union.ambiguous
                && (union.bare(Shape.startingWith(out.array()[start])) != branch
                        || union.wrapped(out.array(), start, out.length()) != AvroUnion.NONE)) {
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
