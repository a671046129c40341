package io.jofka.node.server;

import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/**
 * The beans of one node.
 *
 * @param instances returns the only instance of one of the classes, and creates it on the first call
 */
public record Beans(List<Class<?>> classes, Function<Class<?>, Object> instances) {
    /** What replaces the annotations of a package, which the node would ignore. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "jakarta.annotation.security",
            "state the right as x-right in openapi.yaml",
            "jakarta.validation",
            "state limits of parameters in openapi.yaml, and check bodies with BodyFields",
            "org.eclipse.microprofile.config",
            "declare a Setting, and inject Settings",
            "jakarta.enterprise",
            "embedded nodes support only @Singleton and @Inject");

    /** @throws IllegalArgumentException if a class would not work as it is written */
    public Beans {
        classes.forEach(Beans::validate);
    }

    private static void validate(Class<?> type) {
        require(type.isAnnotationPresent(Singleton.class), type, "must be annotated with jakarta.inject.Singleton");
        require(
                !HealthCheck.class.isAssignableFrom(type)
                        || Stream.of(Startup.class, Readiness.class, Liveness.class)
                                .anyMatch(type::isAnnotationPresent),
                type,
                "needs @Startup, @Readiness or @Liveness");
        List<Annotation> annotations = new ArrayList<>(List.of(type.getAnnotations()));
        Stream.of(type.getDeclaredFields()).forEach(field -> Collections.addAll(annotations, field.getAnnotations()));
        Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .forEach(code -> {
                    Collections.addAll(annotations, code.getAnnotations());
                    Stream.of(code.getParameterAnnotations()).forEach(some -> Collections.addAll(annotations, some));
                });
        annotations.stream()
                .map(Annotation::annotationType)
                .distinct()
                .forEach(annotation -> UNSUPPORTED.forEach((prefix, advice) -> require(
                        !annotation.getName().startsWith(prefix),
                        type,
                        "cannot use @" + annotation.getSimpleName() + ": " + advice)));
    }

    private static void require(boolean condition, Class<?> type, String message) {
        if (!condition) {
            throw new IllegalArgumentException(type.getName() + " " + message);
        }
    }

    public List<Object> annotatedWith(Class<? extends Annotation> annotation) {
        return classes.stream()
                .filter(type -> type.isAnnotationPresent(annotation))
                .map(instances)
                .toList();
    }
}
