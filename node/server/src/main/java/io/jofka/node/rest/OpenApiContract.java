package io.jofka.node.rest;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** The operations of the OpenAPI document, which decides the rights, the handler and the parameters of a request. Immutable. */
public final class OpenApiContract {
    private static final List<String> METHODS = List.of("get", "put", "post", "delete", "patch", "head", "options");
    private static final Supplier<OpenApiContract> SHARED = Suppliers.memoize(() -> new OpenApiContract(read()));

    private final List<Operation> operations;
    /** By number of segments. Within a list, templates with fewer parameters come first. */
    private final Map<Integer, List<Template>> templates;

    /**
     * An operation. {@code path} is a template with {@code {name}} segments; media types are as declared.
     *
     * @param query the schemas of its query parameters by name, in the order of the document
     * @param headers the names of its header parameters, in lower case
     */
    public record Operation(
            String method,
            String path,
            String id,
            boolean planned,
            List<String> consumes,
            List<String> produces,
            OperationRight right,
            Map<String, QuerySchema> query,
            Set<String> headers) {}

    /**
     * The values that a query parameter accepts.
     *
     * @param choices empty if any text is valid
     * @param isRepeatable whether the parameter may be given several times
     */
    public record QuerySchema(
            long minimum,
            long maximum,
            int maxLength,
            List<String> choices,
            Optional<String> defaultValue,
            boolean isRepeatable) {}

    /** @param byMethod sorted */
    record Template(List<String> segments, Map<String, Operation> byMethod) {
        static final Template NONE = new Template(List.of(), Map.of());

        boolean matches(String[] path) {
            // the last segments differ most
            for (int i = path.length - 1; i > 0; i--) {
                String segment = segments.get(i);
                // an empty partition gets a more helpful error from its handler
                if (isParameter(segment)
                        ? isRemovedByNormalization(path[i]) && !(path[i].isEmpty() && segment.equals("{partition}"))
                        : !segment.equals(path[i])) {
                    return false;
                }
            }
            return path[0].isEmpty();
        }

        long parameterCount() {
            return segments.stream().filter(Template::isParameter).count();
        }

        static boolean isParameter(String segment) {
            return segment.startsWith("{");
        }

        private static boolean isRemovedByNormalization(String segment) {
            return segment.isEmpty() || segment.equals(".") || segment.equals("..");
        }
    }

    private OpenApiContract(List<Operation> operations) {
        this.operations = List.copyOf(operations);
        Map<String, Template> byPath = new LinkedHashMap<>();
        for (Operation operation : operations) {
            byPath.computeIfAbsent(
                            operation.path(), path -> new Template(List.of(path.split("/", -1)), new TreeMap<>()))
                    .byMethod()
                    .put(operation.method(), operation);
        }
        this.templates = byPath.values().stream()
                .sorted(Comparator.comparingLong(Template::parameterCount))
                .collect(Collectors.groupingBy(template -> template.segments().size()));
    }

    /** The first call reads the document. */
    public static OpenApiContract get() {
        return SHARED.get();
    }

    /** All operations in document order. */
    public List<Operation> operations() {
        return operations;
    }

    /** Finds the template of a path. Literal segments take precedence over parameters. */
    public OperationMatch match(String method, String rawPath) {
        String[] segments = rawPath.split("/", -1);
        for (Template template : templates.getOrDefault(segments.length, List.of())) {
            if (template.matches(segments)) {
                return new OperationMatch(template, method, segments);
            }
        }
        return new OperationMatch(Template.NONE, method, segments);
    }

    private static List<Operation> read() {
        Map<?, ?> document;
        try (InputStream in = Objects.requireNonNull(
                OpenApiContract.class.getClassLoader().getResourceAsStream("META-INF/openapi.yaml"))) {
            document = new Yaml(new LoaderOptions()).load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<Operation> found = new ArrayList<>();
        map(document, "paths").forEach((path, item) -> {
            for (String method : METHODS) {
                if (item instanceof Map<?, ?> members && members.get(method) instanceof Map<?, ?> operation) {
                    found.add(operation((String) path, method, operation, document, members));
                }
            }
        });
        return found;
    }

    private static Operation operation(
            String path, String method, Map<?, ?> node, Map<?, ?> document, Map<?, ?> pathItem) {
        TreeSet<String> produces = new TreeSet<>();
        map(node, "responses").values().forEach(response -> {
            if (response instanceof Map<?, ?> members) {
                produces.addAll(mediaTypes(members));
            }
        });
        return new Operation(
                method.toUpperCase(Locale.ROOT),
                path,
                String.valueOf(node.get("operationId")),
                "planned".equals(node.get("x-status")),
                mediaTypes(map(node, "requestBody")),
                List.copyOf(produces),
                OperationRight.parse(String.valueOf(node.get("x-right"))),
                query(document, pathItem, node),
                parameters(document, pathItem, node, "header")
                        .map(parameter -> String.valueOf(parameter.get("name")).toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static Stream<Map<?, ?>> parameters(
            Map<?, ?> document, Map<?, ?> pathItem, Map<?, ?> operation, String location) {
        return Stream.of(pathItem, operation)
                .flatMap(node -> list(node, "parameters").stream())
                .<Map<?, ?>>map(parameter -> resolve(document, (Map<?, ?>) parameter))
                .filter(parameter -> location.equals(parameter.get("in")));
    }

    private static Map<String, QuerySchema> query(Map<?, ?> document, Map<?, ?> pathItem, Map<?, ?> operation) {
        Map<String, QuerySchema> query = new LinkedHashMap<>();
        parameters(document, pathItem, operation, "query")
                .forEach(parameter -> query.put(
                        String.valueOf(parameter.get("name")),
                        querySchema(
                                resolve(document, map(parameter, "schema")),
                                Objects.equals(parameter.get("explode"), true))));
        return query;
    }

    private static QuerySchema querySchema(Map<?, ?> schema, boolean isRepeatable) {
        return new QuerySchema(
                schema.get("minimum") instanceof Number min ? min.longValue() : Long.MIN_VALUE,
                schema.get("maximum") instanceof Number max ? max.longValue() : Long.MAX_VALUE,
                schema.get("maxLength") instanceof Number length ? length.intValue() : Parameters.MAX_TEXT,
                list(schema, "enum").stream().map(Object::toString).toList(),
                Optional.ofNullable(schema.get("default")).map(Object::toString),
                isRepeatable);
    }

    /** Follows the {@code $ref} of a node, if it has one. */
    private static Map<?, ?> resolve(Map<?, ?> document, Map<?, ?> node) {
        if (!(node.get("$ref") instanceof String reference)) {
            return node;
        }
        Map<?, ?> target = document;
        for (String name : reference.substring("#/".length()).split("/", -1)) {
            target = map(target, name);
        }
        return target;
    }

    private static List<?> list(Map<?, ?> node, String name) {
        return node.get(name) instanceof List<?> found ? found : List.of();
    }

    /** Of a request body or a response, including those that client generators do not see. */
    private static List<String> mediaTypes(Map<?, ?> body) {
        return Stream.of("content", "x-other-content")
                .flatMap(member -> map(body, member).keySet().stream())
                .map(String.class::cast)
                .toList();
    }

    private static Map<?, ?> map(Map<?, ?> node, String name) {
        return node.get(name) instanceof Map<?, ?> found ? found : Map.of();
    }
}
