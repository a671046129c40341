package io.jofka.sdk.mapping;

import com.fasterxml.jackson.annotation.JsonSubTypes;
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
            permittedSubclasses(plain).forEach(this::add);
            Arrays.stream(plain.getDeclaredFields())
                    .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                    .forEach(field -> add(field.getGenericType()));
            if (JsonLibraries.HAS_JACKSON_ANNOTATIONS && plain.isAnnotationPresent(JsonSubTypes.class)) {
                Arrays.stream(plain.getAnnotation(JsonSubTypes.class).value()).forEach(subtype -> add(subtype.value()));
            }
        }
    }

    static Stream<Class<?>> permittedSubclasses(Class<?> type) {
        return Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Arrays::stream);
    }

    static boolean isOwn(Class<?> type) {
        return !type.isPrimitive() && !type.isArray() && !type.getName().startsWith("java.");
    }

    Set<Class<?>> all() {
        return found;
    }

    /** Whether one of the classes or their members has an annotation from this package or one below it. */
    boolean haveAnnotationIn(String library) {
        return annotations()
                .anyMatch(one -> one.annotationType().getPackageName().startsWith(library));
    }

    Stream<Annotation> annotations() {
        return found.stream().flatMap(ApplicationClasses::annotations);
    }

    /** Those of a class and its members. */
    static Stream<Annotation> annotations(Class<?> type) {
        return Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {type},
                        type.getDeclaredFields(),
                        type.getDeclaredMethods(),
                        type.getDeclaredConstructors())
                .flatMap(Arrays::stream)
                .flatMap(element -> Arrays.stream(element.getAnnotations()));
    }
}
