package io.jofka.node.metadata.config;

import java.util.ArrayList;
import java.util.List;

/** Splits and joins comma-separated configuration values. */
public final class ConfigLists {
    private ConfigLists() {}

    /** The items without surrounding whitespace. A blank value is an empty list; empty items are kept. */
    public static List<String> split(String value) {
        if (value.isBlank()) {
            return List.of();
        }
        List<String> items = new ArrayList<>();
        for (String item : value.split(",", -1)) {
            items.add(item.strip());
        }
        return List.copyOf(items);
    }

    public static String join(List<String> items) {
        return String.join(",", items);
    }
}
