package io.jofka.node.registry.avro;

import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** One type of a schema, laid out for reading and writing data. Does not change after its schema has been parsed. */
final class AvroType {
    final Schema schema;
    final Schema.Type kind;
    final @Nullable AvroLogical logical;

    /** The kind, for {@link AvroPrimitives}. */
    final byte code;

    /** The fields of a record, the symbols of an enum, or the branches of a union. */
    final List<String> names;

    /** The names as JSON strings. */
    final byte[][] labels;

    /** The types of the fields or branches, or the one type of the items. */
    final AvroType[] children;

    /** The data of each field's default; null if it has none. */
    final byte[] @Nullable [] defaults;

    final BitSet defaultsAsDigits = new BitSet(0);

    private @Nullable AvroUnion union;

    private AvroType(Schema schema, int childCount) {
        this.schema = schema;
        kind = schema.getType();
        logical = AvroLogical.of(schema);
        names = switch (kind) {
            case RECORD -> schema.getFields().stream().map(Schema.Field::name).toList();
            case UNION -> schema.getTypes().stream().map(Schema::getFullName).toList();
            case ENUM -> schema.getEnumSymbols();
            default -> List.of();
        };
        if (names.stream().anyMatch(Objects::isNull)) {
            throw new InvalidSchema("The symbols of " + AvroText.shorten(schema.getFullName()) + " must be strings.");
        }
        labels = names.stream()
                .map(name -> new JsonOut(0).string(name))
                .map(out -> Arrays.copyOf(out.array(), out.length()))
                .toArray(byte[][]::new);
        children = new AvroType[childCount];
        defaults = new byte[childCount][];
        code = AvroPrimitives.code(this);
    }

    /** @param named receives all records, enums and fixed types by their full names */
    static AvroType of(Schema schema, Map<String, AvroType> named, int depth) {
        AvroType known = isNamed(schema.getType()) ? named.get(schema.getFullName()) : null;
        if (known != null) {
            return known;
        }
        if (depth > ParsedSchema.MAX_DEPTH) {
            throw tooDeep();
        }
        List<Schema> children = switch (schema.getType()) {
            case RECORD -> schema.getFields().stream().map(Schema.Field::schema).toList();
            case UNION -> schema.getTypes();
            case ARRAY -> List.of(schema.getElementType());
            case MAP -> List.of(schema.getValueType());
            default -> List.of();
        };
        AvroType type = new AvroType(schema, children.size());
        if (isNamed(type.kind)) {
            named.put(type.name(), type);
        }
        for (int i = 0; i < children.size(); i++) {
            type.children[i] = of(children.get(i), named, schema.isUnion() ? depth : depth + 1);
        }
        type.union = schema.isUnion() ? new AvroUnion(type) : null;
        return type;
    }

    static InvalidSchema tooDeep() {
        return new InvalidSchema("The schema is nested deeper than " + ParsedSchema.MAX_DEPTH + " levels.");
    }

    static boolean isNamed(Schema.Type kind) {
        return kind == Schema.Type.RECORD || kind == Schema.Type.ENUM || kind == Schema.Type.FIXED;
    }

    String name() {
        return schema.getFullName();
    }

    AvroUnion union() {
        return Objects.requireNonNull(union);
    }

    /** The branches of a union; any other type is its own only branch. */
    List<AvroType> branches() {
        return kind == Schema.Type.UNION ? Arrays.asList(children) : List.of(this);
    }

    /** The default of a field, unless it is a decimal that was written as digits, which Avro would take for bytes. */
    byte @Nullable [] plainDefault(int field) {
        if (defaultsAsDigits.get(field)) {
            throw new InvalidValue(
                    "The default of " + AvroText.shorten(names.get(field))
                            + " is written as digits, but Avro reads the default of a decimal as bytes, which gives another amount. Send the field, or correct the default; zero is \"\\u0000\".");
        }
        return defaults[field];
    }

    /** Position in {@link #names}, or -1. */
    int indexOf(String name) {
        return switch (kind) {
            case RECORD -> {
                Schema.Field field = schema.getField(name);
                yield field == null ? -1 : field.pos();
            }
            case UNION -> Objects.requireNonNullElse(schema.getIndexNamed(name), -1);
            case ENUM -> schema.hasEnumSymbol(name) ? schema.getEnumOrdinal(name) : -1;
            default -> -1;
        };
    }

    /** Whether values are numbers that a double cannot always hold, and that JSON may therefore have as strings. */
    boolean isLongOrDecimal() {
        return logical == null ? kind == Schema.Type.LONG : logical instanceof AvroDecimal;
    }

    /** The type as error messages name it. */
    @Override
    public String toString() {
        if (logical != null) {
            return logical.toString();
        }
        return switch (kind) {
            case UNION ->
                "["
                        + AvroText.list(Arrays.stream(children)
                                .limit(21)
                                .map(AvroType::toString)
                                .toList()) + "]";
            case RECORD, ENUM, FIXED -> kind.getName() + " " + AvroText.shorten(name());
            default -> name();
        };
    }
}
