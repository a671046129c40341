package io.jofka.sdk.json;

import io.jofka.api.fault.Problem;
import io.jofka.sdk.error.DataException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts parsed JSON into records of the contract. Unknown members are ignored; missing ones are null, 0 or false.
 */
final class Records {
    /** Components and constructor of each record class, cached. */
    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return Shape.of(type);
        }
    };

    private record Shape(RecordComponent[] components, Constructor<?> constructor) {
        static Shape of(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Class<?>[] types = new Class<?>[components.length];
            for (int i = 0; i < types.length; i++) {
                types[i] = components[i].getType();
            }
            try {
                return new Shape(components, type.getConstructor(types));
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(type + " is not a public record", e);
            }
        }
    }

    private Records() {}

    static <T> T of(Class<T> type, @Nullable Object tree) {
        return type.cast(record(type, tree));
    }

    static @Nullable Object get(RecordComponent component, Record whole) {
        try {
            return component.getAccessor().invoke(whole);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalArgumentException(whole.getClass() + " cannot be serialized", e);
        }
    }

    private static Object record(Class<?> type, @Nullable Object tree) {
        if (!(tree instanceof Map<?, ?> members)) {
            throw typeMismatch(type.getSimpleName(), tree);
        }
        Shape shape = SHAPES.get(type);
        @Nullable Object[] values = new Object[shape.components().length];
        for (int i = 0; i < values.length; i++) {
            RecordComponent component = shape.components()[i];
            Object member = members.get(component.getName());
            values[i] = member == null ? defaultValue(component.getType()) : value(component.getGenericType(), member);
        }
        try {
            return shape.constructor().newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new DataException("A response is not a valid " + type.getSimpleName() + ".", e);
        }
    }

    private static @Nullable Object defaultValue(Class<?> type) {
        if (!type.isPrimitive()) {
            return null;
        }
        return type == boolean.class ? (Object) false : type == long.class ? (Object) 0L : (Object) 0;
    }

    private static @Nullable Object value(Type type, Object tree) {
        if (type instanceof ParameterizedType generic) {
            Type[] of = generic.getActualTypeArguments();
            return generic.getRawType() == List.class ? list(of[0], tree) : map(of[1], tree);
        }
        if (!(type instanceof Class<?> plain) || plain == Object.class) {
            return tree;
        }
        if (plain == Problem.class) {
            return Problems.read(Json.members(tree));
        }
        if (plain.isRecord()) {
            return record(plain, tree);
        }
        if (tree instanceof Number number) {
            if (plain == int.class || plain == Integer.class) {
                return number.intValue();
            }
            if (plain == long.class || plain == Long.class) {
                return number.longValue();
            }
            if (plain == double.class || plain == Double.class) {
                return number.doubleValue();
            }
        }
        if (tree instanceof Boolean && (plain == boolean.class || plain == Boolean.class)) {
            return tree;
        }
        if (tree instanceof String text) {
            return text(plain, text);
        }
        throw typeMismatch(plain.getSimpleName(), tree);
    }

    private static Object text(Class<?> type, String text) {
        try {
            return type == UUID.class ? UUID.fromString(text) : type == Instant.class ? Instant.parse(text) : text;
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw typeMismatch(type.getSimpleName(), text);
        }
    }

    private static List<@Nullable Object> list(Type of, Object tree) {
        if (!(tree instanceof List<?> items)) {
            throw typeMismatch("list", tree);
        }
        List<@Nullable Object> list = new ArrayList<>(items.size());
        for (Object item : items) {
            list.add(item == null ? null : value(of, item));
        }
        return list;
    }

    private static Map<String, @Nullable Object> map(Type of, Object tree) {
        if (!(tree instanceof Map<?, ?> members)) {
            throw typeMismatch("map", tree);
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        members.forEach((name, member) -> map.put(String.valueOf(name), member == null ? null : value(of, member)));
        return map;
    }

    private static DataException typeMismatch(String expected, @Nullable Object tree) {
        return new DataException("A response has " + tree + " instead of a " + expected + ".", null);
    }
}
