package io.jofka.node.access;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/**
 * Values by resource pattern. Finds the patterns that match a resource in a few lookups, however many there are.
 * Persistent: a change copies only the path to one entry.
 */
record PatternMap<V>(HashPMap<Resource, V> literals, TreePMap<Resource, V> prefixes) {
    private static final PatternMap<?> EMPTY = new PatternMap<>(HashTreePMap.empty(), TreePMap.empty());

    @SuppressWarnings("unchecked") // has no values
    static <V> PatternMap<V> empty() {
        return (PatternMap<V>) EMPTY;
    }

    boolean isEmpty() {
        return literals.isEmpty() && prefixes.isEmpty();
    }

    @Nullable
    V get(Resource resource, PatternType pattern) {
        return pattern == PatternType.LITERAL ? literals.get(resource) : prefixes.get(resource);
    }

    /** Returns a map with this value of a pattern, or without the pattern if the value is null. */
    PatternMap<V> with(Resource resource, PatternType pattern, @Nullable V value) {
        return pattern == PatternType.LITERAL
                ? new PatternMap<>(value == null ? literals.minus(resource) : literals.plus(resource, value), prefixes)
                : new PatternMap<>(literals, value == null ? prefixes.minus(resource) : prefixes.plus(resource, value));
    }

    void forEach(Consumer<? super V> action) {
        literals.values().forEach(action);
        prefixes.values().forEach(action);
    }

    /** Returns a value of a resource type that satisfies a condition. */
    @Nullable
    V firstOf(ResourceType type, Predicate<? super V> condition) {
        V literal = firstOf(literals, type, condition);
        return literal != null ? literal : firstOf(prefixes, type, condition);
    }

    private static <V> @Nullable V firstOf(Map<Resource, V> map, ResourceType type, Predicate<? super V> condition) {
        for (Map.Entry<Resource, V> entry : map.entrySet()) {
            if (entry.getKey().type() == type && condition.test(entry.getValue())) {
                return entry.getValue();
            }
        }
        return null;
    }

    /** Whether the value of any pattern that matches a resource satisfies a condition. */
    boolean anyMatching(Resource resource, Predicate<? super V> condition) {
        return literalMatches(resource, condition)
                || literalMatches(Resource.all(resource.type()), condition)
                || anyPrefixOf(resource, condition);
    }

    /** Whether the value of a literal pattern with this name satisfies a condition. */
    boolean literalMatches(Resource resource, Predicate<? super V> condition) {
        V value = literals.get(resource);
        return value != null && condition.test(value);
    }

    /**
     * Whether the value of any prefix of a resource's name satisfies a condition. The closest entry below the name shows
     * how many characters the next candidate can have, which skips most lengths.
     */
    boolean anyPrefixOf(Resource resource, Predicate<? super V> condition) {
        String name = resource.name();
        int length = prefixes.isEmpty() ? 0 : name.length();
        while (length > 0) {
            Map.Entry<Resource, V> below =
                    prefixes.floorEntry(new Resource(resource.type(), name.substring(0, length)));
            if (below == null || below.getKey().type() != resource.type()) {
                return false;
            }
            String candidate = below.getKey().name();
            int common = commonLength(candidate, name);
            if (common < candidate.length()) {
                length = common;
            } else if (condition.test(below.getValue())) {
                return true;
            } else {
                length = common - 1;
            }
        }
        return false;
    }

    private static int commonLength(String one, String other) {
        int limit = Math.min(one.length(), other.length());
        int length = 0;
        while (length < limit && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }
}
