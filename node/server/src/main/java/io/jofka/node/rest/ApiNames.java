package io.jofka.node.rest;

import java.util.Locale;

/** Names of enum constants in the API. */
public final class ApiNames {
    private ApiNames() {}

    /** For example, {@code PREPARING_REBALANCE} becomes preparingRebalance. */
    public static String of(Enum<?> constant) {
        String[] parts = constant.name().toLowerCase(Locale.ROOT).split("_", -1);
        StringBuilder word = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            word.append(Character.toUpperCase(parts[i].charAt(0))).append(parts[i].substring(1));
        }
        return word.toString();
    }
}
