package io.jofka.node.common;

import java.util.Collection;

/** Patterns for names, in which {@code *} stands for any text. */
public final class Wildcards {
    private Wildcards() {}

    public static boolean matches(Collection<String> patterns, String name) {
        return patterns.stream().anyMatch(pattern -> matches(pattern.split("\\*", -1), name));
    }

    private static boolean matches(String[] parts, String name) {
        int at = name.startsWith(parts[0]) ? parts[0].length() : -1;
        for (int i = 1; i < parts.length && at >= 0; i++) {
            int found = i == parts.length - 1 ? name.lastIndexOf(parts[i]) : name.indexOf(parts[i], at);
            at = found < at ? -1 : found + parts[i].length();
        }
        return at == name.length();
    }
}
