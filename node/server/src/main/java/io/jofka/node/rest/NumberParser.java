package io.jofka.node.rest;

import java.util.OptionalLong;

/** Parses numbers from untyped parts of a request. */
public final class NumberParser {
    private static final int MAX_DIGITS = 20;

    private NumberParser() {}

    /** Parses decimal digits with an optional minus sign; empty if the text is anything else or does not fit a long. */
    public static OptionalLong parseLong(String text) {
        boolean digits = !text.isEmpty() && text.length() <= MAX_DIGITS;
        for (int i = 0; i < text.length() && digits; i++) {
            char c = text.charAt(i);
            digits = (c >= '0' && c <= '9') || (i == 0 && c == '-' && text.length() > 1);
        }
        if (!digits) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException tooLarge) {
            return OptionalLong.empty();
        }
    }
}
