package io.jofka.node.rest.data.schema;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How data is shown as JSON.
 *
 * @param fields the top-level fields that are needed, or null for all; others may be left out
 * @param longsAsNumbers whether Protobuf's 64-bit integers are numbers; its standard JSON has strings
 */
public record JsonView(@Nullable Set<String> fields, boolean longsAsNumbers) {
    public static final JsonView PLAIN = new JsonView(null, false);
}
