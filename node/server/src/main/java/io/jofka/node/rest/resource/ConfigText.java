package io.jofka.node.rest.resource;

import io.jofka.api.Units;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts configuration values from typed JSON to the text that is stored. */
public final class ConfigText {
    private ConfigText() {}

    /** The values that are set. Null means the default and is omitted. */
    public static Map<String, String> values(Map<String, @Nullable Object> given) {
        Map<String, String> values = new LinkedHashMap<>();
        given.forEach((name, value) -> {
            if (value != null) {
                values.put(name, Units.ofConfig(name, text(value)));
            }
        });
        return values;
    }

    /** Converts a merge patch to operations: a value sets the key, null deletes it. */
    public static List<ConfigOp> ops(Map<String, @Nullable Object> patch) {
        List<ConfigOp> ops = new ArrayList<>();
        patch.forEach((name, value) -> ops.add(
                value == null
                        ? new ConfigOp(ConfigOp.Kind.DELETE, name, "")
                        : new ConfigOp(ConfigOp.Kind.SET, name, Units.ofConfig(name, text(value)))));
        return ops;
    }

    private static String text(Object value) {
        return switch (value) {
            case BigDecimal number -> number.toPlainString();
            case List<?> list -> list.stream().map(String::valueOf).collect(Collectors.joining(","));
            default -> value.toString();
        };
    }
}
