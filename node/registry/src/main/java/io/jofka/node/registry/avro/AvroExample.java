package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.HashSet;
import java.util.Set;
import org.apache.avro.Schema;

/** Builds data that shows every field: one item in each collection, and null only where a record would contain itself. */
final class AvroExample {
    /** After this many values, all that is optional stays empty. */
    private static final int DETAILED_VALUES = 2000;

    private final AvroOutput out = new AvroOutput(0, 256 << 10);
    private final Set<AvroType> enclosing = new HashSet<>();
    private int values;

    private AvroExample() {}

    /** @throws InvalidValue if the type has no value of a reasonable size */
    static byte[] of(AvroType type) {
        AvroExample example = new AvroExample();
        if (!example.write(type, 0)) {
            throw new InvalidValue("The schema has no finite value.");
        }
        return example.out.removeTail(0);
    }

    /** Writes a whole value, or nothing and returns false. */
    private boolean write(AvroType type, int depth) {
        out.countSteps(1);
        values++;
        if (type.logical != null) {
            type.logical.write(type, type.logical.example(), out);
            return true;
        }
        int start = out.length();
        boolean written = true;
        switch (type.kind) {
            case NULL -> {}
            case BOOLEAN, INT, LONG, STRING, BYTES, ENUM -> out.number(0);
            case FLOAT, DOUBLE -> out.real(type, 0);
            case FIXED -> out.repeat(0, type.schema.getFixedSize());
            case RECORD -> written = depth < ParsedSchema.MAX_DEPTH && fields(type, depth + 1);
            case ARRAY, MAP -> items(type, AvroInput.nextDepth(depth));
            case UNION -> written = branch(type, depth);
        }
        if (!written) {
            out.countSteps(out.removeTail(start).length);
        }
        return written;
    }

    private boolean fields(AvroType record, int depth) {
        if (!enclosing.add(record)) {
            return false;
        }
        int field = 0;
        while (field < record.children.length && write(record.children[field], depth)) {
            field++;
        }
        enclosing.remove(record);
        return field == record.children.length;
    }

    private void items(AvroType type, int depth) {
        int start = out.length();
        out.number(1);
        if (type.kind == Schema.Type.MAP) {
            out.bytes(type, "key".getBytes(UTF_8));
        }
        if (values > DETAILED_VALUES || !write(type.children[0], depth)) {
            out.removeTail(start);
        }
        out.number(0);
    }

    private boolean branch(AvroType union, int depth) {
        int start = out.length();
        int nullBranch = union.indexOf("null");
        for (int i = 0; i < union.children.length && (nullBranch < 0 || values <= DETAILED_VALUES); i++) {
            out.number(i);
            if (i != nullBranch && write(union.children[i], depth)) {
                return true;
            }
            out.removeTail(start);
        }
        out.number(nullBranch);
        return nullBranch >= 0;
    }
}
