package io.jofka.node.proxy.produce;

/** Finds where the documents of concatenated JSON end, without validating them. Not thread-safe. */
final class DocumentEnds {
    private long depth;
    private boolean inString;
    private boolean isEscaped;
    /** Whether there is text outside all brackets. It ends with its line, so that its error is reported without delay. */
    private boolean hasStrayText;

    /** Index of the last byte of the current document, or -1. The range continues that of the previous call. */
    int find(byte[] chunk, int from, int to) {
        for (int at = from; at < to; at++) {
            if (ends(chunk[at])) {
                depth = 0;
                inString = false;
                hasStrayText = false;
                return at;
            }
        }
        return -1;
    }

    private boolean ends(byte next) {
        if (inString) {
            inString = isEscaped || next != '"';
            isEscaped = !isEscaped && next == '\\';
            // no valid string has a line break
            return next == '\n';
        }
        switch (next) {
            case '{', '[' -> depth++;
            case '}', ']' -> {
                return --depth <= 0;
            }
            case '\n' -> {
                return depth == 0 && hasStrayText;
            }
            case ' ', '\t', '\r' -> {}
            default -> {
                inString = next == '"';
                hasStrayText |= depth == 0;
            }
        }
        return false;
    }
}
