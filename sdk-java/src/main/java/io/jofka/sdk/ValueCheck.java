package io.jofka.sdk;

import io.jofka.sdk.json.Json;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rejects JSON whose values the fields of a class cannot hold. Mappers would truncate some of them, or take null for 0. Immutable once filled. */
final class ValueCheck {
    private static final Map<String, Integer> INTEGER_BITS =
            Map.of("byte", Byte.SIZE, "short", Short.SIZE, "int", Integer.SIZE, "long", Long.SIZE);

    private record Field(String type, boolean isPrimitive, boolean hasPrimitiveItems) {}

    /** By path, with a dot at its end. */
    private final Map<String, Field> fields = new HashMap<>();

    private final Map<String, Integer> mapDepths = new HashMap<>();
    private final Map<String, String> recursions = new HashMap<>();

    /** Subclasses that disagree about a field leave it unchecked. */
    void addField(String prefix, String type, Class<?> declared) {
        fields.merge(
                prefix,
                new Field(
                        type.replace("[]", ""),
                        declared.isPrimitive(),
                        declared.isArray() && declared.componentType().isPrimitive()),
                (one, other) -> one.equals(other) ? one : new Field("", false, false));
    }

    /** The object at {@code prefix} has the class of the one at {@code enclosing}. */
    void addRecursion(String prefix, String enclosing) {
        recursions.put(prefix, enclosing);
    }

    void addMap(String prefix) {
        mapDepths.merge(prefix, 1, Integer::sum);
    }

    /**
     * @param hasTextTimes whether the mapper has no unit for a time that is an integer
     * @throws IllegalArgumentException with the field and its value
     */
    void check(String json, boolean hasTextTimes) {
        check(Json.value(json), "", 0, hasTextTimes);
    }

    private void check(@Nullable Object value, String prefix, int mapDepth, boolean hasTextTimes) {
        Field field = fields.get(prefix);
        if (field != null
                && (!holds(field, value)
                        || (hasTextTimes
                                && value instanceof Long
                                && field.type().equals("time")))) {
            throw new IllegalArgumentException(
                    "The " + field.type() + " field '" + prefix.substring(0, prefix.length() - 1) + "' cannot hold "
                            + (value instanceof List<?> ? "null" : Json.text(value)) + ".");
        }
        if (value instanceof List<?> items) {
            // a time may be an array of its year, month and day
            items.forEach(item -> check(item, prefix, mapDepth, hasTextTimes && !(item instanceof Long)));
        } else if (value instanceof Map<?, ?> members && mapDepth < mapDepths.getOrDefault(prefix, 0)) {
            members.values().forEach(member -> check(member, prefix, mapDepth + 1, hasTextTimes));
        } else if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) ->
                    check(member, recursions.getOrDefault(prefix, prefix) + name + ".", 0, hasTextTimes));
        }
    }

    private static boolean holds(Field field, @Nullable Object value) {
        if (value instanceof List<?> items) {
            return !field.hasPrimitiveItems() || items.stream().allMatch(Objects::nonNull);
        }
        if (!(value instanceof Number number)) {
            return !field.isPrimitive() || !(value == null || value.equals(""));
        }
        String type = field.type();
        Integer bits = INTEGER_BITS.get(type);
        if (bits == null) {
            return !type.equals("float") || Float.isFinite(number.floatValue());
        }
        double approximate = number.doubleValue();
        boolean isLong =
                number instanceof Long || (approximate == Math.rint(approximate) && Math.abs(approximate) < 0x1p53);
        return isLong && BigInteger.valueOf(number.longValue()).bitLength() < bits;
    }
}
