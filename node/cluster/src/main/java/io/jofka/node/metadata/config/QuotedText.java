package io.jofka.node.metadata.config;

/** Makes text of a caller safe for messages: short, one line, no control characters. */
public final class QuotedText {
    private static final int MAX_LENGTH = 120;

    private QuotedText() {}

    public static String of(String text) {
        StringBuilder safe = new StringBuilder();
        int length = Math.min(text.length(), MAX_LENGTH);
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            safe.append(Character.isISOControl(c) || Character.isSurrogate(c) ? '?' : c);
        }
        return text.length() > MAX_LENGTH ? safe.append("...").toString() : safe.toString();
    }
}
