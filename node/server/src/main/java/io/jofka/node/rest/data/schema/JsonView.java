package io.jofka.node.rest.data.schema;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How data is shown as JSON.
 *
 * @param fields the top-level fields that are needed, or null for all; others may be left out
 * @param reader the fields that the reader expects
 * @param version the version as which values are shown; by default, each has its own
 * @param isStandard whether data has the JSON encoding that its format defines, instead of plain JSON
 */
public record JsonView(
        @Nullable Set<String> fields, Longs longs, ClassFields reader, VersionPin version, boolean isStandard) {
    public JsonView(@Nullable Set<String> fields, Longs longs, ClassFields reader) {
        this(fields, longs, reader, VersionPin.AUTO, false);
    }

    public JsonView(@Nullable Set<String> fields, Longs longs) {
        this(fields, longs, ClassFields.UNKNOWN);
    }

    public static final JsonView PLAIN = new JsonView(null, Longs.USUAL);

    /** What readers get unless they ask for something else. */
    public static final JsonView SAFE = new JsonView(null, Longs.SAFE);

    /** For readers that want a field to have the same type whatever its size. */
    public static final JsonView LONGS_AS_STRINGS = new JsonView(null, Longs.STRINGS);

    /** Avro with wrapped unions and without logical types, and Protobuf with its JSON names. */
    public static final JsonView STANDARD = new JsonView(null, Longs.USUAL, ClassFields.UNKNOWN, VersionPin.AUTO, true);

    /** For filters. */
    public static final JsonView COMPARABLE = new JsonView(null, Longs.NUMBERS);

    public JsonView as(VersionPin other) {
        return other.equals(version) ? this : new JsonView(fields, longs, reader, other, isStandard);
    }

    /** Filters see through the wrappers of unions, which they know by a space after the brace. Decoded JSON has no other spaces. */
    public boolean marksUnions() {
        return longs == Longs.NUMBERS;
    }

    /** How 64-bit integers are written. */
    public enum Longs {
        /** Numbers in Avro, and strings in Protobuf, as in its standard JSON. */
        USUAL,
        /** Like {@link #USUAL}, but a number that JavaScript would round is a string if its schema says that it is a number. */
        SAFE,
        NUMBERS,
        /** Like {@link #STRINGS} for Avro, and like {@link #SAFE} for JSON, so that all these strings can be posted again. */
        SCHEMA_STRINGS,
        /** Also applies to Avro's decimals, and to those numbers of stored JSON that a double cannot hold. */
        STRINGS
    }
}
