package io.jofka.node.registry.jsonschema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Why a proof of compatibility failed. A finding that many paths lead to, as in a recursive schema, keeps the shortest. */
final class Incompatibilities {
    private static final int MAX = 20;

    private record Finding(Subschema reader, String member, String text) {}

    private final Map<Finding, String> paths = new LinkedHashMap<>();

    /** @param member pointer from the reader's value to the place of the finding */
    void add(Subschema reader, String member, String text) {
        add(new Finding(reader, member, text), member);
    }

    void addAll(Incompatibilities others) {
        others.paths.forEach(this::add);
    }

    /** Adds the reasons of a property or item. */
    void addAll(String name, Incompatibilities inner) {
        inner.paths.forEach((finding, path) -> add(finding, JsonTree.abbreviate(pointerSegment(name) + path)));
    }

    private void add(Finding finding, String path) {
        if (!isFull() || paths.containsKey(finding)) {
            paths.merge(finding, path, (known, other) -> known.length() <= other.length() ? known : other);
        }
    }

    static String pointerSegment(String name) {
        return Violations.pointerSegment(JsonTree.abbreviate(name));
    }

    int size() {
        return paths.size();
    }

    boolean isEmpty() {
        return paths.isEmpty();
    }

    boolean isFull() {
        return size() == MAX;
    }

    List<String> messages() {
        return paths.entrySet().stream()
                .map(entry -> "At " + (entry.getValue().isEmpty() ? "the top level" : entry.getValue()) + ", "
                        + entry.getKey().text)
                .distinct()
                .toList();
    }
}
