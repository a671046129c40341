package io.jofka.node.rest.data.schema;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The fields of the class into which a reader maps JSON. They select the version of the schema as which data is shown.
 *
 * @param paths each from the top level down; arrays, maps and unions add no name
 * @param names all names in the paths
 */
public record ReaderFields(List<List<String>> paths, Set<String> names) {
    public static final ReaderFields UNKNOWN = of(List.of());

    /** @param dotted such as {@code address.city} */
    public static ReaderFields of(List<String> dotted) {
        List<List<String>> paths =
                dotted.stream().map(path -> List.of(path.split("\\.", 100))).toList();
        return new ReaderFields(paths, paths.stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet()));
    }
}
