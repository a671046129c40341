package io.jofka.node.rest.data.json;

import io.jofka.api.ParsedTime;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the numbers and times that JSON holds as text, so that they can be compared by value. */
public final class TextValues {
    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9]\\d{0,1100}+)(\\.\\d{1,1100}+)?([eE][+-]?\\d{1,3})?");
    private static final int DATE_LENGTH = 10;

    private static final int MAX_ZEROS = 30;
    private static final int MAX_NESTED_STRINGS = 8;

    /** No character below this one combines with another. */
    private static final char FIRST_COMBINING = '\u0300';

    /** Normalizing takes quadratic time in a run of combining marks, and no language needs a longer one. */
    private static final int MAX_MARKS = 30;

    private TextValues() {}

    /** The text in Unicode's composed form (NFC), in which an accented letter has one spelling. */
    public static String toNfc(String text) {
        boolean mayChange = false;
        int marks = 0;
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) < FIRST_COMBINING) {
                marks = 0;
            } else if (!Character.isLowSurrogate(text.charAt(at))) {
                mayChange = true;
                int type = Character.getType(text.codePointAt(at));
                marks = type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK ? marks + 1 : 0;
                if (marks > MAX_MARKS) {
                    return text;
                }
            }
        }
        return mayChange ? Normalizer.normalize(text, Normalizer.Form.NFC) : text;
    }

    /** Null unless the text is a JSON number of ordinary size. */
    public static @Nullable BigDecimal decimal(String text) {
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** Null unless the text is a date or timestamp in ISO 8601. Without an offset, it is in UTC. */
    public static @Nullable Instant time(String text) {
        return text.length() < DATE_LENGTH || text.charAt(4) != '-'
                ? null
                : ParsedTime.iso(text).orElse(null);
    }

    /** For a text that has a {@link #time}. */
    public static boolean isDate(String text) {
        return text.length() == DATE_LENGTH;
    }

    public static @Nullable LocalTime timeOfDay(String text) {
        return text.length() > 2 && text.charAt(2) == ':'
                ? ParsedTime.timeOfDay(text).orElse(null)
                : null;
    }

    /** Whether a condition holds for the JSON with its literals expanded, or for JSON in its strings, as envelopes have it. */
    public static boolean matchesExpanded(ByteBuffer data, Predicate<String> condition) {
        return matchesExpanded(data, condition, 0);
    }

    private static boolean matchesExpanded(ByteBuffer data, Predicate<String> condition, int depth) {
        List<String> nested = new ArrayList<>(0);
        return condition.test(expandLiterals(data, nested))
                || (depth < MAX_NESTED_STRINGS
                        && nested.stream()
                                .anyMatch(json -> matchesExpanded(
                                        ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)), condition, depth + 1)));
    }

    /** The same JSON with the escapes of its strings resolved and its exponents written out. Other text stays as it is. Notes the strings that have JSON. */
    private static String expandLiterals(ByteBuffer data, List<String> nested) {
        byte[] bytes = data.array();
        int from = data.arrayOffset() + data.position();
        int to = from + data.remaining();
        StringBuilder text = new StringBuilder();
        int copied = from;
        for (int at = from; at < to; ) {
            int start = at++;
            if (bytes[start] == '"') {
                while (at < to && bytes[at] != '"') {
                    at += bytes[at] == '\\' ? 2 : 1;
                }
                at++;
            } else if (bytes[start] >= '0' && bytes[start] <= '9') {
                while (at < to && "0123456789+-.eE".indexOf(bytes[at]) >= 0) {
                    at++;
                }
            }
            String plain = at > to || at == start + 1 ? null : resolvedToken(bytes, start, at);
            if (plain != null) {
                if (plain.startsWith("\"{") || plain.startsWith("\"[")) {
                    nested.add(plain.substring(1, plain.length() - 1));
                }
                text.append(new String(bytes, copied, start - copied, StandardCharsets.UTF_8))
                        .append(plain);
                copied = at;
            }
        }
        return text.append(new String(bytes, copied, to - copied, StandardCharsets.UTF_8))
                .toString();
    }

    /** Null if there is nothing to resolve. */
    private static @Nullable String resolvedToken(byte[] bytes, int from, int to) {
        boolean isString = bytes[from] == '"';
        for (int at = from; at < to; at++) {
            if (isString && bytes[at] == '\\') {
                return unescaped(bytes, from, to);
            } else if (!isString && (bytes[at] | ' ') == 'e') {
                BigDecimal number = decimal(new String(bytes, from, to - from, StandardCharsets.US_ASCII));
                return number == null || Math.abs(number.scale()) > MAX_ZEROS ? null : number.toPlainString();
            }
        }
        return null;
    }

    private static @Nullable String unescaped(byte[] bytes, int from, int to) {
        try {
            JsonScanner json = new JsonScanner(bytes, from, to, 1);
            json.string();
            return '"' + JsonText.string(json.text()) + '"';
        } catch (JsonFault invalid) {
            return null;
        }
    }
}
