package io.jofka.node.rest.resource;

import com.google.common.primitives.Ints;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.rest.OpenApiContract;
import io.jofka.node.rest.OpenApiContract.Operation;
import io.jofka.node.rest.OpenApiContract.QuerySchema;
import io.jofka.node.rest.OperationMatch;
import io.jofka.node.rest.Parameters;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds each resource method to its operation in the OpenAPI document. The method gets only the requests whose rights were checked
 * for that operation, and its {@link QueryParam} arguments are within the limits of the document.
 */
public final class DeclaredParameters implements DynamicFeature {
    /** @throws IllegalStateException if the method and the document disagree */
    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        // JAX-RS adds methods of its own for OPTIONS
        if (!resource.getResourceClass().isAnnotationPresent(Path.class)) {
            return;
        }
        Method method = resource.getResourceMethod();
        Operation operation = operationOf(method);
        Map<String, Class<?>> types = new LinkedHashMap<>();
        for (Parameter parameter : method.getParameters()) {
            declare(operation, parameter, parameter.getType(), types);
            if (parameter.isAnnotationPresent(BeanParam.class)) {
                for (Field field : parameter.getType().getDeclaredFields()) {
                    declare(operation, field, field.getType(), types);
                }
            }
        }
        if (!types.keySet().equals(operation.query().keySet())) {
            throw new IllegalStateException(operation.id() + " has the query parameters "
                    + operation.query().keySet() + " in openapi.yaml, but " + types.keySet() + " in "
                    + resource.getResourceClass().getSimpleName());
        }
        context.register(new Validation(operation, types));
    }

    private static void declare(
            Operation operation, AnnotatedElement element, Class<?> type, Map<String, Class<?>> types) {
        QueryParam query = element.getAnnotation(QueryParam.class);
        if (query != null) {
            types.put(query.value(), type);
            requireSameDefault(operation, query.value(), element.getAnnotation(DefaultValue.class));
        }
    }

    /** @throws IllegalStateException if the document does not describe this resource method */
    public static Operation operationOf(Method method) {
        String path = "/api/v1" + pathOf(method.getDeclaringClass()) + pathOf(method);
        String verb = Arrays.stream(method.getAnnotations())
                .flatMap(annotation ->
                        Stream.ofNullable(annotation.annotationType().getAnnotation(HttpMethod.class)))
                .map(HttpMethod::value)
                .findFirst()
                .orElse("");
        return OpenApiContract.get().operations().stream()
                .filter(operation ->
                        operation.method().equals(verb) && operation.path().equals(path))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("openapi.yaml has no operation " + verb + " " + path));
    }

    private static String pathOf(AnnotatedElement element) {
        Path path = element.getAnnotation(Path.class);
        return path == null ? "" : ("/" + path.value()).replace("//", "/").replaceFirst("/$", "");
    }

    private static void requireSameDefault(Operation operation, String name, @Nullable DefaultValue declared) {
        Optional<String> documented =
                Optional.ofNullable(operation.query().get(name)).flatMap(QuerySchema::defaultValue);
        if (declared != null && documented.isPresent() && !documented.get().equals(declared.value())) {
            throw new IllegalStateException("'" + name + "' of " + operation.id() + " has the default "
                    + documented.get() + " in openapi.yaml, but " + declared.value() + " in its resource");
        }
    }

    private record Validation(Operation operation, Map<String, Class<?>> types) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext context) {
            ServerRequest request = CurrentRequest.get();
            if (!OperationMatch.of(request)
                    .operation()
                    .map(Operation::id)
                    .orElse("")
                    .equals(operation.id())) {
                throw new NotFoundException();
            }
            Parameters given = Parameters.of(request);
            operation.query().forEach((name, schema) -> {
                if (given.has(name)) {
                    validate(given, name, schema);
                }
            });
        }

        private void validate(Parameters given, String name, QuerySchema schema) {
            Class<?> type = types.get(name);
            if (type == boolean.class || type == Boolean.class) {
                var _ = given.flag(name);
            } else if (type == int.class || type == Integer.class) {
                var _ = given.integer(
                        name, Ints.saturatedCast(schema.minimum()), Ints.saturatedCast(schema.maximum()), 0);
            } else if (type == long.class || type == Long.class) {
                var _ = given.integer(name, schema.minimum(), schema.maximum(), 0);
            } else if (schema.choices().isEmpty()) {
                var _ = given.text(name, schema.maxLength());
            } else {
                var _ = given.choice(name, "", schema.choices().toArray(String[]::new));
            }
        }
    }
}
