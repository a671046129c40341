package io.jofka.node.rest.data.schema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The top-level fields of a schema, as the columns of a table.
 *
 * @param optional the fields that can be null, or absent without getting a default
 * @param isJsonSchema such a schema also accepts other columns, and stores times as the text that it gets
 */
public record Columns(Map<String, Type> types, Set<String> optional, boolean isJsonSchema) {
    public static final Columns NONE = new Columns(Map.of(), Set.of(), false);

    /** The kinds of fields whose cells spreadsheets write in several ways. */
    public enum Type {
        OTHER,
        NUMBER,
        BOOLEAN,
        DATE,
        TIME,
        TIMESTAMP,
        LOCAL_TIMESTAMP;

        /** The type of a field that can have both. */
        public Type or(Type other) {
            return this == other ? this : OTHER;
        }
    }

    /** The columns of a value that can get either schema. */
    public Columns or(Columns other) {
        Map<String, Type> all = new HashMap<>(types);
        other.types.forEach((name, type) -> all.merge(name, type, Type::or));
        Set<String> either = new HashSet<>(optional);
        either.addAll(other.optional);
        return new Columns(all, either, isJsonSchema || other.isJsonSchema);
    }
}
