package io.jofka.node.common;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Estimates the size of an RE2 expression after its counted repetitions are written out, as its compiler does: ten
 * characters can stand for a billion. Never less than the number of parts. The compiler rejects invalid expressions.
 */
public final class PatternExpansion {
    private static final int MAX_DEPTH = 200;
    private static final int NONE = -1;
    private static final Pattern NAMED_CLASS =
            Pattern.compile("\\[:\\^?[a-z]+:]|\\\\[dDsSwW]|\\\\[pP](?:\\{[^}]*}|[^{])");

    private static final Pattern CODE =
            Pattern.compile("\\\\x\\{0*(\\p{XDigit}{1,6})}|\\\\x\\p{XDigit}{2}|\\\\[0-7]{1,3}");
    private static final Pattern IGNORE_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");

    /** RE2/J never finishes listing the other cases of these nine Cyrillic letters, which are newer than its tables. */
    private static final int FIRST_ENDLESS = 0x1c80;

    private static final int LAST_ENDLESS = 0x1c88;

    private final String text;
    private final long max;
    private int at;
    private boolean hangsCaseFolding;

    private PatternExpansion(String text, long max) {
        this.text = text;
        this.max = max;
    }

    /** Whether the expression has more than {@code max} parts, or groups nested too deeply for a recursive compiler. */
    public static boolean exceeds(String expression, int max) {
        PatternExpansion expansion = new PatternExpansion(expression, max);
        expression.chars().forEach(letter -> expansion.checkCaseFolding(letter, letter));
        return expansion.group(0) > max
                || (expansion.hangsCaseFolding
                        && IGNORE_CASE.matcher(expression).find());
    }

    private void checkCaseFolding(int first, int last) {
        hangsCaseFolding |= first <= LAST_ENDLESS && last >= FIRST_ENDLESS;
    }

    /** Counts the parts of a group and skips its end; stops above the maximum. */
    private long group(int depth) {
        if (depth > MAX_DEPTH) {
            return max + 1;
        }
        long parts = 0;
        long last = 0;
        while (at < text.length() && parts <= max) {
            int count = repetition();
            if (count != NONE) {
                // the part itself is already counted; each repetition may need one more instruction to be optional
                parts += (last + 1) * count;
                last *= Math.max(1, count);
                continue;
            }
            char next = text.charAt(at++);
            if (next == ')') {
                return parts;
            }
            last = switch (next) {
                case '(' -> 1 + group(depth + 1);
                case '[' -> characterClass();
                case '\\' -> escape();
                default -> 1;
            };
            parts += last;
        }
        return parts;
    }

    /**
     * Maximum number of repetitions of the previous part, {@code {n}}, {@code {n,}} or {@code {n,m}}; {@link #NONE}:
     * there is no repetition here.
     */
    private int repetition() {
        if (text.charAt(at) != '{') {
            return NONE;
        }
        int end = text.indexOf('}', at);
        String[] counts = end < 0 ? new String[0] : text.substring(at + 1, end).split(",", -1);
        int maxCount = counts.length == 1 || counts.length == 2 ? 0 : NONE;
        for (int i = 0; i < counts.length && maxCount != NONE; i++) {
            boolean open = i == 1 && counts[i].isEmpty();
            maxCount = open
                    ? maxCount
                    : counts[i].matches("[0-9]{1,9}") ? Math.max(maxCount, Integer.parseInt(counts[i])) : NONE;
        }
        if (maxCount != NONE) {
            at = end + 1;
        }
        return maxCount;
    }

    /** After a backslash: one character, or a quotation of literal text. */
    private long escape() {
        if (!text.startsWith("Q", at)) {
            at--;
            character();
            return 1;
        }
        int from = at + 1;
        int end = text.indexOf("\\E", from);
        at = end < 0 ? text.length() : end + 2;
        return (long) (end < 0 ? text.length() : end) - from;
    }

    /**
     * Ends at the first closing bracket that is not the first character, escaped, or the end of a named class or range.
     */
    private long characterClass() {
        if (text.startsWith("^", at)) {
            at++;
        }
        int first = at;
        while (at < text.length() && (text.charAt(at) != ']' || at == first)) {
            if (!namedClass()) {
                int low = character();
                if (text.startsWith("-", at) && !text.startsWith("-]", at)) {
                    at++;
                    checkCaseFolding(low, character());
                }
            }
        }
        at++;
        return 1;
    }

    /** Skips a character, and returns its code point if that is above 511. */
    private int character() {
        Matcher code = CODE.matcher(text).region(at, text.length());
        if (code.lookingAt()) {
            at = code.end();
            int value = code.group(1) == null ? 0 : Integer.parseInt(code.group(1), 16);
            checkCaseFolding(value, value);
            return value;
        }
        at += text.startsWith("\\", at) ? 1 : 0;
        int value = at < text.length() ? text.codePointAt(at) : 0;
        at += Character.charCount(value);
        return value;
    }

    /** Skips {@code [:alpha:]}, {@code \d} or {@code \p{Greek}}, which never begin a range. */
    private boolean namedClass() {
        Matcher name = NAMED_CLASS.matcher(text).region(at, text.length());
        if (name.lookingAt()) {
            at = name.end();
            return true;
        }
        return false;
    }
}
