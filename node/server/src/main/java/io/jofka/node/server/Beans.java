package io.jofka.node.server;

import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.function.Function;

/**
 * The beans of one node.
 *
 * @param instances returns the only instance of one of the classes, and creates it on the first call
 */
public record Beans(List<Class<?>> classes, Function<Class<?>, Object> instances) {
    /** @throws IllegalArgumentException if a class has a scope that an embedded node does not support */
    public Beans {
        for (Class<?> type : classes) {
            if (!type.isAnnotationPresent(Singleton.class)) {
                throw new IllegalArgumentException(type.getName() + " must be annotated with jakarta.inject.Singleton");
            }
        }
    }

    public List<Object> annotatedWith(Class<? extends Annotation> annotation) {
        return classes.stream()
                .filter(type -> type.isAnnotationPresent(annotation))
                .map(instances)
                .toList();
    }
}
