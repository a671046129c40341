package io.jofka.sdk;

import io.jofka.sdk.json.Json;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rejects JSON whose values the fields of a class cannot hold. Mappers would truncate some of them, or take null for 0. Immutable once filled. */
final class ValueCheck {
    private static final Map<String, Integer> INTEGER_BITS =
            Map.of("byte", Byte.SIZE, "short", Short.SIZE, "int", Integer.SIZE, "long", Long.SIZE);

    private record Field(String type, boolean isPrimitive) {}

    /** By path, with a dot at its end. */
    private final Map<String, Field> fields = new HashMap<>();

    private final Map<String, Integer> mapDepths = new HashMap<>();

    /** Subclasses that disagree about a field leave it unchecked. */
    void addField(String prefix, String type, boolean isPrimitive) {
        fields.merge(
                prefix,
                new Field(type.replace("[]", ""), isPrimitive),
                (one, other) -> one.equals(other) ? one : new Field("", false));
    }

    void addMap(String prefix) {
        mapDepths.merge(prefix, 1, Integer::sum);
    }

    /** @throws IllegalArgumentException with the field and its value */
    void check(String json) {
        check(Json.value(json), "", 0);
    }

    private void check(@Nullable Object value, String prefix, int mapDepth) {
        if (value instanceof List<?> items) {
            items.forEach(item -> check(item, prefix, mapDepth));
        } else if (value instanceof Map<?, ?> members && mapDepth < mapDepths.getOrDefault(prefix, 0)) {
            members.values().forEach(member -> check(member, prefix, mapDepth + 1));
        } else if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) -> check(member, prefix + name + ".", 0));
        } else {
            Field field = fields.get(prefix);
            if (field != null && (value == null ? field.isPrimitive() : !holds(field.type(), value))) {
                throw new IllegalArgumentException("The " + field.type() + " field '"
                        + prefix.substring(0, prefix.length() - 1) + "' cannot hold " + value + ".");
            }
        }
    }

    private static boolean holds(String type, Object value) {
        if (!(value instanceof Number number)) {
            return true;
        }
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
