package io.jofka.node.rest.data.schema;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields of the class that a client maps to JSON. They select the version of the schema as which it reads and writes.
 *
 * @param types by paths such as {@code address.city}, in which arrays, maps and unions add no name. The OpenAPI document lists the types
 * @param className the simple name; empty if unknown
 * @param aliases the field that another path also fills
 * @param version of the subject, if the client names it; otherwise 0
 * @param names all names in the paths
 */
public record ClassFields(
        Map<String, String> types, Set<String> names, String className, int version, Map<String, String> aliases) {
    public static final ClassFields UNKNOWN = of(List.of());

    /** @param fields each a path, a colon and a type */
    public static ClassFields of(List<String> fields) {
        Map<String, String> types = new LinkedHashMap<>();
        Map<String, String> aliases = new TreeMap<>();
        for (String field : fields) {
            String[] parts = field.split(":", 2);
            if (parts.length == 2 && parts[1].startsWith("=")) {
                aliases.put(parts[0], parts[1].substring(1));
            } else {
                types.put(parts[0], parts.length == 2 ? parts[1] : "any");
            }
        }
        String className = Objects.requireNonNullElse(types.remove("@"), "");
        String version = Objects.requireNonNullElse(types.remove("#"), "0");
        if (!version.matches("\\d{1,9}")) {
            throw new ProblemException(
                    Fault.INVALID_BODY, "In the fields of a class, '#:' must be followed by a version.");
        }
        Set<String> names = Stream.concat(types.keySet().stream(), aliases.keySet().stream())
                .flatMap(path -> List.of(path.split("\\.", -1)).stream())
                .collect(Collectors.toUnmodifiableSet());
        return new ClassFields(types, names, className, Integer.parseInt(version), aliases);
    }

    public boolean isKnown() {
        return !types.isEmpty();
    }

    public boolean allowsVersion(int number) {
        return version == 0 || version == number;
    }

    /** The aliases that pass a test with their field, and are in the same object. */
    public Map<String, String> aliasesIf(BiPredicate<String, String> test) {
        Map<String, String> chosen = new TreeMap<>(aliases);
        chosen.entrySet()
                .removeIf(alias -> types.containsKey(alias.getKey())
                        || !parent(alias.getKey()).equals(parent(alias.getValue()))
                        || !test.test(alias.getKey(), alias.getValue()));
        return chosen;
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('.') + 1);
    }

    /** The other names of the fields with this name, at any depth. */
    public Stream<String> aliasesOf(String name) {
        return aliases.entrySet().stream()
                .filter(alias -> lastName(alias.getValue()).equals(name))
                .map(alias -> lastName(alias.getKey()));
    }

    /** Whether a field with this name, at any depth, cannot be null. */
    public boolean hasPrimitive(String name) {
        return types.entrySet().stream()
                .anyMatch(field -> !field.getValue().endsWith("?")
                        && lastName(field.getKey()).equals(name));
    }

    public static String lastName(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
