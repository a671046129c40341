package io.jofka.sdk.mapping;

import io.jofka.sdk.json.Json;
import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects JSON whose values the fields of a class cannot hold. Mappers would truncate or round some of them, and take null or
 * an absent member for 0. Thread-safe once filled.
 */
public final class ValueCheck {
    private static final System.Logger LOG = System.getLogger("io.jofka.sdk");
    private static final Map<String, Integer> INTEGER_BITS =
            Map.of("byte", Byte.SIZE, "short", Short.SIZE, "int", Integer.SIZE, "long", Long.SIZE);
    private static final Set<Object> ZEROS = Set.of(0L, 0.0, false, "0", "0.0", "false");

    private record Field(String type, boolean isPrimitive, boolean hasPrimitiveItems) {}

    /** By path, with a dot at its end. */
    private final Map<String, Field> fields = new HashMap<>();

    /** The names of the primitive fields of the object at a path. */
    private final Map<String, Set<String>> primitives = new HashMap<>();

    private final Map<String, Set<String>> names = new HashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, Integer> mapDepths = new HashMap<>();
    private final Map<String, String> recursions = new HashMap<>();

    ValueCheck() {}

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

    void addAlias(String path, String name) {
        aliases.put(path, name);
    }

    void addMember(String prefix, String name) {
        names.computeIfAbsent(prefix, _ -> new HashSet<>()).add(name);
    }

    /** Whether an object of the JSON lacks a field of its class. */
    public boolean lacksMember(String json) {
        boolean[] lacks = new boolean[1];
        forEachObject(
                Json.value(json),
                "",
                0,
                (prefix, members) -> lacks[0] |= !members.keySet().containsAll(names.getOrDefault(prefix, Set.of())));
        return lacks[0];
    }

    private Map<?, ?> withoutAliases(String prefix, Map<?, ?> members) {
        Map<String, @Nullable Object> renamed = new HashMap<>();
        members.forEach((name, value) -> renamed.put(aliases.getOrDefault(prefix + name, String.valueOf(name)), value));
        return renamed;
    }

    void addPrimitive(String prefix, String name) {
        primitives.computeIfAbsent(prefix, _ -> new HashSet<>()).add(name);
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
     * @param mapped the JSON of the object that the mapper has read. It shows whether the class has a default for an absent member
     * @throws IllegalArgumentException with the field and its value
     */
    public void check(String json, boolean hasTextTimes, Supplier<String> mapped) {
        Object read = Json.value(json);
        Set<String> absent = new TreeSet<>();
        forEachObject(read, "", 0, (prefix, members) -> {
            members.forEach((name, value) -> checkField(prefix + name, value, hasTextTimes));
            warnOfRename(prefix, members.keySet());
            for (String name : primitives.getOrDefault(prefix, Set.of())) {
                if (members.get(name) == null) {
                    absent.add(prefix + name);
                }
            }
        });
        Object written = absent.isEmpty() ? null : Json.value(mapped.get());
        for (String path : absent) {
            if (countZeros(written, path) > countZeros(read, path)) {
                throw new IllegalArgumentException(
                        "The record lacks '" + path + "', which a primitive field would show as 0"
                                + " or false. If it may be absent, give the field a boxed type, such as Long.");
            }
        }
    }

    /** Without a schema, a rename cannot be told from an optional field beside a new one, so it is no error. */
    private void warnOfRename(String prefix, Set<?> members) {
        Set<String> own = names.getOrDefault(prefix, Set.of());
        for (String name : own) {
            if (!members.contains(name) && !own.containsAll(members) && warned.add(prefix + name)) {
                LOG.log(
                        Level.WARNING,
                        "A record lacks '" + prefix + name
                                + "' and has members that the class does not know. If the field was renamed, give it the other name as @JsonAlias.");
            }
        }
    }

    private int countZeros(@Nullable Object json, String path) {
        int[] count = new int[1];
        forEachObject(
                json,
                "",
                0,
                (prefix, members) -> members.forEach((name, value) -> {
                    if (value != null && path.equalsIgnoreCase(prefix + name) && ZEROS.contains(value)) {
                        count[0]++;
                    }
                }));
        return count[0];
    }

    /** Visits the objects that are not maps. */
    private void forEachObject(
            @Nullable Object value, String prefix, int mapDepth, BiConsumer<String, Map<?, ?>> visitor) {
        if (value instanceof List<?> items) {
            items.forEach(item -> forEachObject(item, prefix, mapDepth, visitor));
        } else if (value instanceof Map<?, ?> members && mapDepth < mapDepths.getOrDefault(prefix, 0)) {
            members.values().forEach(member -> forEachObject(member, prefix, mapDepth + 1, visitor));
        } else if (value instanceof Map<?, ?> members) {
            String ofClass = recursions.getOrDefault(prefix, prefix);
            Map<?, ?> named = aliases.isEmpty() ? members : withoutAliases(ofClass, members);
            visitor.accept(ofClass, named);
            named.forEach((name, member) -> forEachObject(member, ofClass + name + ".", 0, visitor));
        }
    }

    private void checkField(String path, @Nullable Object value, boolean hasTextTimes) {
        Field field = fields.get(path + ".");
        if (field == null) {
            return;
        }
        if (!holds(field, value)
                || (hasTextTimes && value instanceof Long && field.type().equals("time"))) {
            throw new IllegalArgumentException("The " + field.type() + " field '" + path + "' cannot hold "
                    + (value instanceof List<?> ? "null" : Json.text(value)) + ".");
        }
        if (value instanceof List<?> items) {
            // a time may be an array of its year, month and day
            items.forEach(item -> checkField(path, item, hasTextTimes && !(item instanceof Long)));
        } else if (value instanceof Map<?, ?> members && mapDepths.containsKey(path + ".")) {
            members.values().forEach(member -> checkField(path, member, hasTextTimes));
        }
    }

    private static boolean holds(Field field, @Nullable Object value) {
        if (value instanceof List<?> items) {
            return !field.hasPrimitiveItems() || items.stream().allMatch(Objects::nonNull);
        }
        if (!(value instanceof Number number)) {
            return !field.isPrimitive() || !(value == null || value.equals(""));
        }
        double approximate = number.doubleValue();
        Integer bits = INTEGER_BITS.get(field.type());
        if (bits == null) {
            return switch (field.type()) {
                case "float" -> keepsDigits(number, number.floatValue());
                case "double" ->
                    number instanceof Long ? keepsDigits(number, approximate) : Double.isFinite(approximate);
                default -> true;
            };
        }
        boolean isLong =
                number instanceof Long || (approximate == Math.rint(approximate) && Math.abs(approximate) < 0x1p53);
        return isLong && BigInteger.valueOf(number.longValue()).bitLength() < bits;
    }

    /** Whether a floating-point value has all digits that were written, such as those of 0.1. */
    private static boolean keepsDigits(Number written, Number held) {
        if (!Double.isFinite(held.doubleValue())) {
            return false;
        }
        BigDecimal digits = new BigDecimal(written.toString()).stripTrailingZeros();
        return Stream.of(
                        new BigDecimal(held.toString()),
                        BigDecimal.valueOf(held.doubleValue()),
                        new BigDecimal(held.doubleValue())
                                .round(new MathContext(digits.precision(), RoundingMode.HALF_EVEN)))
                .anyMatch(printed -> printed.compareTo(digits) == 0);
    }
}
