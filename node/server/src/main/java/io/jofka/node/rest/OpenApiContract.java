package io.jofka.node.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Addresses and methods of the OpenAPI document. Loaded on first use, when a request finds no handler, so it does not
 * slow down startup. Thread-safe.
 */
public final class OpenApiContract {
    /** An operation. {@code path} is a template with {@code {name}} segments; media types are as declared. */
    public record Operation(
            String method,
            String path,
            String id,
            boolean planned,
            List<String> consumes,
            List<String> produces,
            OperationRight right) {
        /** The decoded parameters of an address that fits. */
        Map<String, String> names(String rawPath) {
            return OpenApiContract.names(List.of(path.split("/", -1)), rawPath.split("/", -1));
        }
    }

    /** The decoded parameters in the segments of an address that fits the template. */
    public static Map<String, String> names(List<String> template, String[] segments) {
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < template.size(); i++) {
            if (template.get(i).startsWith("{")) {
                names.put(
                        template.get(i).substring(1, template.get(i).length() - 1),
                        URLDecoder.decode(segments[i].replace("+", "%2B"), StandardCharsets.UTF_8));
            }
        }
        return names;
    }

    /** An operation with the segments of its template. */
    private record Template(Operation operation, String[] template) {
        /** Number of literal segments if the address matches the template, otherwise -1. */
        int fit(String[] segments) {
            int literal = 0;
            for (int i = 0; i < template.length; i++) {
                if (template[i].equals(segments[i])) {
                    literal++;
                } else if (!template[i].startsWith("{") || isNoName(segments[i])) {
                    return -1;
                }
            }
            return literal;
        }

        /** Routing takes such segments out of the address. */
        private static boolean isNoName(String segment) {
            return segment.isEmpty() || segment.equals(".") || segment.equals("..");
        }
    }

    private static final List<String> METHODS = List.of("get", "put", "post", "delete", "patch", "head", "options");

    private final Object lock = new Object();
    private volatile List<Operation> operations = List.of();

    /** By number of segments. */
    private volatile Map<Integer, List<Template>> templates = Map.of();

    /** All operations in document order. */
    public List<Operation> operations() {
        if (operations.isEmpty()) {
            synchronized (lock) {
                if (operations.isEmpty()) {
                    List<Operation> read = read();
                    templates = read.stream()
                            .map(operation ->
                                    new Template(operation, operation.path().split("/", -1)))
                            .collect(Collectors.groupingBy(each -> each.template().length));
                    operations = List.copyOf(read);
                }
            }
        }
        return operations;
    }

    /** The operation that serves this request, or would if it were implemented. */
    public Optional<Operation> find(String method, String path) {
        return at(path).stream().filter(o -> o.method().equals(method)).findFirst();
    }

    /** Methods of the address, sorted; empty if the address is unknown. */
    public List<String> methods(String path) {
        TreeSet<String> methods = new TreeSet<>();
        at(path).forEach(o -> methods.add(o.method()));
        return List.copyOf(methods);
    }

    /** The operations of the best matching template: literal segments take precedence over parameters. */
    private List<Operation> at(String path) {
        String[] segments = path.split("/", -1);
        int best = -1;
        List<Operation> found = new ArrayList<>();
        operations();
        for (Template template : templates.getOrDefault(segments.length, List.of())) {
            int fit = template.fit(segments);
            if (fit > best) {
                best = fit;
                found.clear();
            }
            if (fit >= 0 && fit == best) {
                found.add(template.operation());
            }
        }
        return found;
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
                    found.add(operation((String) path, method, operation));
                }
            }
        });
        return found;
    }

    private static Operation operation(String path, String method, Map<?, ?> node) {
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
                OperationRight.parse(String.valueOf(node.get("x-right"))));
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
