package io.jofka.node.rest.data.schema;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How data is shown as JSON.
 *
 * @param fields the top-level fields that are needed, or null for all; others may be left out
 * @param reader the fields that the reader expects
 */
public record JsonView(@Nullable Set<String> fields, Longs longs, ClassFields reader) {
    public JsonView(@Nullable Set<String> fields, Longs longs) {
        this(fields, longs, ClassFields.UNKNOWN);
    }

    public static final JsonView PLAIN = new JsonView(null, Longs.USUAL);

    /** For readers that would round large numbers, as JavaScript does. */
    public static final JsonView LONGS_AS_STRINGS = new JsonView(null, Longs.STRINGS);

    /** How 64-bit integers are written. */
    public enum Longs {
        /** Numbers in Avro, and strings in Protobuf, as in its standard JSON. */
        USUAL,
        NUMBERS,
        /** Also applies to Avro's decimals, and to those numbers of stored JSON that a double cannot hold. */
        STRINGS
    }
}
