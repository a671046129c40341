package io.jofka.node.records.expression;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The few top-level fields that an expression names. A hash map for each record would dominate the allocations of a search. */
final class NamedFields extends AbstractMap<String, Object> {
    private final String[] names;
    private final @Nullable Object[] values;

    /** @param values null for a field that the record lacks */
    NamedFields(String[] names, @Nullable Object[] values) {
        this.names = names;
        this.values = values;
    }

    @Override
    public @Nullable Object get(Object name) {
        for (int i = 0; i < names.length; i++) {
            if (names[i].equals(name)) {
                return values[i];
            }
        }
        return null;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        Map<String, Object> present = new LinkedHashMap<>();
        for (int i = 0; i < names.length; i++) {
            Object value = values[i];
            if (value != null) {
                present.put(names[i], value);
            }
        }
        return present.entrySet();
    }
}
