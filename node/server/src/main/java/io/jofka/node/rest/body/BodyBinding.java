package io.jofka.node.rest.body;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts a parsed body to its record. Reports every unknown member, missing member and wrong type with its JSON
 * pointer.
 */
final class BodyBinding {
    /** Maximum number of reported faults. */
    private static final int MAX_FAULTS = 100;

    private final List<Problem.Pointer> faults = new ArrayList<>(0);

    private final boolean convertsScalars;

    private BodyBinding(boolean convertsScalars) {
        this.convertsScalars = convertsScalars;
    }

    /** Throws one problem for all faults found. */
    static <T extends Record> T bind(@Nullable Object value, Class<T> type, boolean convertsScalars) {
        BodyBinding binding = new BodyBinding(convertsScalars);
        Object bound = binding.record("", value, type);
        if (bound == null || !binding.faults.isEmpty()) {
            throw new ProblemException(
                    Problem.of(Fault.INVALID_BODY, binding.faults.getFirst().detail())
                            .errors(binding.faults));
        }
        return type.cast(bound);
    }

    private void fault(String pointer, String detail) {
        if (faults.size() < MAX_FAULTS) {
            faults.add(new Problem.Pointer(pointer, Fault.INVALID_BODY.name(), detail));
        }
    }

    /** Returns null if the record cannot be created because of a fault. */
    private @Nullable Object record(String at, @Nullable Object value, Class<?> type) {
        if (!(value instanceof Map<?, ?> members)) {
            fault(at, (at.isEmpty() ? "The body" : "The value") + " must be an object.");
            return null;
        }
        RecordShape shape = RecordShape.of(type);
        Map<String, Object> values = new HashMap<>();
        members.forEach((name, member) -> {
            RecordShape.Member known = shape.fields().get((String) name);
            String pointer = at + "/" + escape((String) name);
            if (known == null) {
                fault(
                        pointer,
                        "Unknown field '" + Parameters.abbreviate((String) name) + "'; valid fields are "
                                + String.join(", ", shape.fields().keySet()) + ".");
            } else if (member != null && !isUnset(member, known)) {
                Object bound = value(pointer, member, known.type());
                if (bound != null) {
                    values.put(known.name(), bound);
                }
            } else if (known.rejectsNull()) {
                fault(pointer, "'" + name + "' must not be null.");
            }
        });
        shape.fields().forEach((name, member) -> {
            if (!members.containsKey(name) && !member.nullable()) {
                fault(at + "/" + name, "'" + name + "' is missing.");
            }
        });
        return shape.create(values);
    }

    private @Nullable Object value(String at, Object sent, Type type) {
        Object value = convertsScalars ? converted(sent, type) : sent;
        if (type instanceof ParameterizedType generic && generic.getRawType() == List.class) {
            return list(at, value, generic.getActualTypeArguments()[0]);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == Map.class) {
            if (generic.getActualTypeArguments()[1] == String.class && value instanceof Map<?, ?> members) {
                members.forEach((name, member) -> {
                    if (!(member instanceof String)) {
                        fault(at + "/" + escape((String) name), "The value must be a string.");
                    }
                });
                return members;
            }
            return values(at, value);
        }
        if (type == Object.class) {
            return value;
        }
        if (type == String.class) {
            return expect(at, value, value instanceof String, "a string");
        }
        if (type == Boolean.class || type == boolean.class) {
            return expect(at, value, value instanceof Boolean, "true or false");
        }
        if (type == Integer.class || type == int.class) {
            Object number = expect(at, value, isIntegerInRange(value, Integer.MAX_VALUE), "a 32-bit integer");
            return number == null ? null : ((BigDecimal) number).intValueExact();
        }
        if (type == Long.class || type == long.class) {
            Object number = expect(at, value, isIntegerInRange(value, Long.MAX_VALUE), "a 64-bit integer");
            return number == null ? null : ((BigDecimal) number).longValueExact();
        }
        if (type instanceof Class<?> record && record.isRecord()) {
            return record(at, value, record);
        }
        throw new IllegalStateException("a body cannot have a member of type " + type);
    }

    /** Clients write an optional number or boolean that they have not set as an empty string. */
    private boolean isUnset(Object value, RecordShape.Member member) {
        return convertsScalars
                && value.equals("")
                && (member.type() == Integer.class || member.type() == Boolean.class);
    }

    /** Converts between strings, numbers and booleans. What has no such meaning stays as it is. */
    private static Object converted(Object value, Type type) {
        if (value instanceof Map<?, ?> || value instanceof List<?> || type == Object.class) {
            return value;
        }
        String text = value.toString();
        if (type == String.class) {
            return text;
        }
        if (type == Boolean.class || type == boolean.class) {
            return switch (text.strip().toLowerCase(Locale.ROOT)) {
                case "true", "1" -> true;
                case "false", "0" -> false;
                default -> value;
            };
        }
        return text.strip().matches("[+-]?[0-9]{1,19}") ? new BigDecimal(text.strip()) : value;
    }

    private @Nullable Object expect(String at, Object value, boolean fits, String what) {
        if (!fits) {
            fault(at, "The value must be " + what + ".");
            return null;
        }
        return value;
    }

    /** Compares before expanding: 1e999999999 is rejected without being written out. */
    private static boolean isIntegerInRange(Object value, long max) {
        if (!(value instanceof BigDecimal number)) {
            return false;
        }
        BigDecimal plain = number.stripTrailingZeros();
        if (plain.scale() > 0 || plain.precision() - plain.scale() > 19) {
            return false;
        }
        return plain.compareTo(BigDecimal.valueOf(max)) <= 0 && plain.compareTo(BigDecimal.valueOf(-max - 1)) >= 0;
    }

    private @Nullable Object list(String at, Object value, Type itemType) {
        if (!(value instanceof List<?> items)) {
            fault(at, "The value must be an array.");
            return null;
        }
        List<@Nullable Object> bound = new ArrayList<>(items.size());
        for (int i = 0; i < items.size(); i++) {
            Object item = items.get(i);
            if (item == null) {
                fault(at + "/" + i, "An item must not be null.");
            } else {
                bound.add(value(at + "/" + i, item, itemType));
            }
        }
        return bound;
    }

    /** Checks a map of values by name; each is text, a number, a boolean, null or a list of text. */
    private @Nullable Object values(String at, Object value) {
        if (!(value instanceof Map<?, ?> members)) {
            fault(at, "The value must be an object.");
            return null;
        }
        members.forEach((name, member) -> {
            boolean texts = member instanceof List<?> list && list.stream().allMatch(String.class::isInstance);
            boolean scalar = member == null || member instanceof String || member instanceof Boolean;
            if (!texts && !scalar && !hasBoundedScale(member)) {
                fault(
                        at + "/" + escape((String) name),
                        "The value must be a string, a number, true, false, null or an array of strings.");
            }
        });
        return members;
    }

    private static boolean hasBoundedScale(@Nullable Object value) {
        return value instanceof BigDecimal number && Math.abs((long) number.scale()) <= 32;
    }

    /** Escapes a name for a JSON pointer (RFC 6901) and shortens it if it is too long to show. */
    private static String escape(String name) {
        return Parameters.abbreviate(name).replace("~", "~0").replace("/", "~1");
    }
}
