package io.jofka.sdk.mapping;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** The classes of the application that a type consists of. Their annotations tell which library they were written for. */
final class ApplicationClasses {
    private final Set<Class<?>> found = new LinkedHashSet<>();

    ApplicationClasses(Type root) {
        add(root);
    }

    private void add(Type type) {
        if (type instanceof ParameterizedType generic) {
            add(generic.getRawType());
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::add);
        } else if (type instanceof Class<?> array && array.isArray()) {
            add(array.getComponentType());
        } else if (type instanceof Class<?> plain && isOwn(plain) && !plain.isEnum() && found.add(plain)) {
            Stream.ofNullable(plain.getGenericSuperclass()).forEach(this::add);
            Stream.ofNullable(plain.getPermittedSubclasses())
                    .flatMap(Arrays::stream)
                    .forEach(this::add);
            Arrays.stream(plain.getDeclaredFields())
                    .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                    .forEach(field -> add(field.getGenericType()));
            Arrays.stream(plain.getAnnotations())
                    .filter(annotation ->
                            annotation.annotationType().getSimpleName().equals("JsonSubTypes"))
                    .flatMap(annotation -> Arrays.stream((Annotation[]) Calls.call(annotation, "value")))
                    .forEach(subtype -> add((Class<?>) Calls.call(subtype, "value")));
        }
    }

    static boolean isOwn(Class<?> type) {
        return !type.isPrimitive() && !type.isArray() && !type.getName().startsWith("java.");
    }

    Set<Class<?>> all() {
        return found;
    }

    /** Whether the name of an annotation, on one of the classes or their members, contains this text. */
    boolean haveAnnotation(String part) {
        return found.stream().anyMatch(type -> hasAnnotation(type, part));
    }

    static boolean hasAnnotation(Class<?> type, String part) {
        return Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {type},
                        type.getDeclaredFields(),
                        type.getDeclaredMethods(),
                        type.getDeclaredConstructors())
                .flatMap(Arrays::stream)
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .anyMatch(annotation -> annotation.annotationType().getName().contains(part));
    }
}
