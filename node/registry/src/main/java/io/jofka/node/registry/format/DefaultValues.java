package io.jofka.node.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the defaults of two versions. */
public final class DefaultValues {
    private static final Set<String> EMPTY = Set.of("null", "\"\"", "0", "0.0", "false", "[]", "{}");

    private DefaultValues() {}

    /** Whether it says nothing about a record, which therefore loses nothing when the field is removed. */
    public static boolean isEmpty(String json) {
        return EMPTY.contains(json);
    }

    /** The spelling of numbers and the order of members do not count. */
    public static boolean areEqual(JsonNode one, JsonNode other) {
        return one.equals((left, right) -> (left.equals(right) || areSameNumber(left, right)) ? 0 : 1, other);
    }

    private static boolean areSameNumber(JsonNode one, JsonNode other) {
        return Stream.of(one, other).allMatch(node -> node.isNumber() && Double.isFinite(node.doubleValue()))
                && one.decimalValue().compareTo(other.decimalValue()) == 0;
    }

    /** Whether they differ in more than members that only one of them has, as after a record has gained a field. */
    public static boolean contradict(JsonNode one, JsonNode other) {
        if (one.isObject() && other.isObject()) {
            return one.propertyStream()
                    .anyMatch(member ->
                            other.has(member.getKey()) && contradict(member.getValue(), other.get(member.getKey())));
        }
        if (one.isArray() && other.isArray() && one.size() == other.size()) {
            return IntStream.range(0, one.size()).anyMatch(i -> contradict(one.get(i), other.get(i)));
        }
        return !areEqual(one, other);
    }
}
