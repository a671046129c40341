package io.jofka.sdk;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What reflection tells of a class that is mapped to JSON, and of the classes of its fields. */
final class ClassShape {
    private static final int MAX_PATHS = 1_000;

    private final boolean isSnakeCase;
    private final Set<Class<?>> classes = new LinkedHashSet<>();
    private final Set<String> paths = new LinkedHashSet<>();

    /** @param isSnakeCase whether the mapper writes {@code orderId} as {@code order_id} */
    ClassShape(Class<?> type, boolean isSnakeCase) {
        this.isSnakeCase = isSnakeCase;
        visit(type, "", new ArrayList<>());
    }

    /** The names of all fields in JSON, such as {@code address.city}. Lists and maps add no name. */
    List<String> paths() {
        return List.copyOf(paths);
    }

    /** The application's own classes. */
    Set<Class<?>> classes() {
        return classes;
    }

    /** Whether the name of an annotation, on a class or one of its members, has this text. */
    boolean hasAnnotation(String part) {
        return classes.stream()
                .flatMap(type -> Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {type},
                        type.getDeclaredFields(),
                        type.getDeclaredMethods(),
                        type.getDeclaredConstructors()))
                .flatMap(Arrays::stream)
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .anyMatch(annotation -> annotation.annotationType().getName().contains(part));
    }

    private void visit(Type type, String prefix, List<Class<?>> enclosing) {
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType(), prefix, enclosing);
            Arrays.stream(generic.getActualTypeArguments()).forEach(argument -> visit(argument, prefix, enclosing));
        } else if (type instanceof GenericArrayType array) {
            visit(array.getGenericComponentType(), prefix, enclosing);
        } else if (type instanceof Class<?> plain && plain.isArray()) {
            visit(plain.getComponentType(), prefix, enclosing);
        } else if (type instanceof Class<?> plain && isOwn(plain) && !enclosing.contains(plain)) {
            classes.add(plain);
            enclosing.add(plain);
            for (Class<?> level = plain; level != null && isOwn(level); level = level.getSuperclass()) {
                for (Field field : level.getDeclaredFields()) {
                    int ignored = Modifier.STATIC | Modifier.TRANSIENT;
                    if ((field.getModifiers() & ignored) == 0 && !field.isSynthetic() && paths.size() < MAX_PATHS) {
                        String path = prefix + name(field);
                        paths.add(path);
                        visit(field.getGenericType(), path + ".", enclosing);
                    }
                }
            }
            enclosing.remove(plain);
        }
    }

    private static boolean isOwn(Class<?> type) {
        return !type.isPrimitive() && !type.isEnum() && !type.getName().startsWith("java.");
    }

    private String name(Field field) {
        Class<?> owner = field.getDeclaringClass();
        Stream<AnnotatedElement> accessors = Arrays.stream(owner.getDeclaredMethods())
                .filter(method -> method.getName().matches("(?i)(get|set|is)?\\Q" + field.getName() + "\\E"))
                .map(AnnotatedElement.class::cast);
        boolean hasSnakeCase = isSnakeCase
                || Arrays.stream(owner.getAnnotations())
                        .anyMatch(annotation -> annotation.toString().contains("SnakeCase"));
        return Stream.concat(Stream.of(field), accessors)
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .flatMap(annotation -> givenName(annotation).stream())
                .findFirst()
                .orElseGet(() -> hasSnakeCase
                        ? field.getName()
                                .replaceAll("(?<=[^A-Z_])([A-Z])", "_$1")
                                .toLowerCase(Locale.ROOT)
                        : field.getName());
    }

    private static Optional<String> givenName(Annotation annotation) {
        if (!annotation.annotationType().getSimpleName().matches("Jsonb?Property")) {
            return Optional.empty();
        }
        try {
            return Optional.of(String.valueOf(
                            annotation.annotationType().getMethod("value").invoke(annotation)))
                    .filter(name -> !name.isEmpty());
        } catch (ReflectiveOperationException another) {
            return Optional.empty();
        }
    }
}
