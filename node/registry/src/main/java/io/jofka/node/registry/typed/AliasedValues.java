package io.jofka.node.registry.typed;

import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Chooses one value for each field that an object has under several names, as it does while a schema keeps an old name. */
final class AliasedValues {
    private static final Set<String> ZEROS = Set.of("0", "0.0", "\"0\"", "false", "\"\"", "[]", "{}");

    /** How likely it is that the writer set the value explicitly, in ascending order. */
    private enum Rank {
        ABSENT,
        DEFAULT,
        ZERO,
        GIVEN_UNDER_ALIAS,
        GIVEN
    }

    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, Rank> ranks = new HashMap<>();

    /** @param defaultJson of the name under which the value was written */
    void add(String field, String writtenName, String json, @Nullable String defaultJson) {
        Rank given = writtenName.equals(field) ? Rank.GIVEN : Rank.GIVEN_UNDER_ALIAS;
        boolean isDefault = json.equals(defaultJson == null ? "null" : defaultJson);
        Rank rank = isDefault
                ? (json.equals("null") ? Rank.ABSENT : Rank.DEFAULT)
                : ZEROS.contains(json) ? Rank.ZERO : given;
        Rank before = ranks.get(field);
        if (rank != Rank.ZERO && before == rank && !json.equals(values.get(field))) {
            throw new InvalidValue(
                    "The record has different values for '" + Parameters.abbreviate(field) + "' and its alias.");
        }
        if (before == null || rank.compareTo(before) > 0) {
            values.put(field, json);
            ranks.put(field, rank);
        }
    }

    /** The JSON by path. */
    Map<String, String> chosen() {
        return values;
    }
}
