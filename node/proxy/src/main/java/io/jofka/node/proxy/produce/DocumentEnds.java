package io.jofka.node.proxy.produce;

/** Finds where the documents of concatenated JSON end. It checks only enough to notice one that was cut off before the next. Not thread-safe. */
final class DocumentEnds {
    private long depth;
    private boolean inString;
    private boolean isEscaped;
    /** Whether there is text outside all brackets. It ends with its line, so that its error is reported without delay. */
    private boolean hasStrayText;

    /** The last byte outside strings that is no white space; a quote after a string. */
    private byte previous;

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
        if (next > ' ' || next < 0) {
            boolean isMisplaced =
                    previous == '"' ? ":,}]".indexOf(next) < 0 : next == '{' && ":,[".indexOf(previous) < 0;
            previous = next;
            if (isMisplaced && depth > 0) {
                return true;
            }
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
