package io.jofka.api;

import java.util.Locale;

/** Makes text of users safe to print in a log or on a terminal. */
public final class VisibleText {
    private VisibleText() {}

    /** Replaces line breaks, control characters and changes of the writing direction by Java's escape sequences. */
    public static String of(String text) {
        if (text.chars().noneMatch(VisibleText::isControl)) {
            return text;
        }
        StringBuilder visible = new StringBuilder();
        text.chars()
                .forEach(c -> visible.append(
                        switch (c) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> isControl(c) ? String.format(Locale.ROOT, "\\u%04x", c) : Character.toString(c);
                        }));
        return visible.toString();
    }

    /** The text, or its first {@code maxLength} characters and three dots. */
    public static String shortened(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
    }

    private static boolean isControl(int c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }
}
