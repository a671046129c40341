package io.jofka.sdk.json;

import io.jofka.sdk.error.DataException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON (RFC 8259) into maps, lists, strings, longs, doubles, booleans and null. Not thread-safe; use one reader
 * per text.
 */
final class JsonReader {
    private static final int MAX_DEPTH = 512;
    /** A number with this many digits may be too large for a long. */
    private static final int LONG_DIGITS = 19;

    private final String text;
    private int at;
    private int depth;

    private JsonReader(String text) {
        this.text = text;
    }

    static @Nullable Object read(String text) {
        JsonReader reader = new JsonReader(text);
        Object value = reader.value();
        reader.end();
        return value;
    }

    /** Reads the members of an object as they are written; empty if the text is something else. */
    static Map<String, String> rawMembers(String text) {
        JsonReader reader = new JsonReader(text);
        Map<String, String> members = new LinkedHashMap<>();
        reader.space();
        if (reader.peek() != '{') {
            reader.value();
        } else {
            reader.members(name -> {
                if (members.put(name, reader.raw()) != null) {
                    throw reader.wrong("the member '" + name + "' is repeated");
                }
            });
        }
        reader.end();
        return members;
    }

    /** Reads the items of an array as they are written; empty if the text is something else. */
    static List<String> rawItems(String text) {
        JsonReader reader = new JsonReader(text);
        List<String> items = new ArrayList<>();
        reader.space();
        if (reader.peek() != '[') {
            reader.value();
        } else {
            reader.items(() -> items.add(reader.raw()));
        }
        reader.end();
        return items;
    }

    private String raw() {
        space();
        int from = at;
        value();
        return text.substring(from, at);
    }

    private void end() {
        space();
        if (at < text.length()) {
            throw wrong("unexpected text after the value");
        }
    }

    private @Nullable Object value() {
        space();
        return switch (peek()) {
            case '{' -> object();
            case '[' -> array();
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private Map<String, @Nullable Object> object() {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members(name -> members.put(name, value()));
        return members;
    }

    /** Reads an object. {@code member} must read the value of each member. */
    private void members(Consumer<String> member) {
        enter();
        if (!next('}')) {
            do {
                space();
                String name = string();
                space();
                expect(':');
                member.accept(name);
            } while (next(','));
            space();
            expect('}');
        }
        depth--;
    }

    private List<@Nullable Object> array() {
        List<@Nullable Object> items = new ArrayList<>();
        items(() -> items.add(value()));
        return items;
    }

    /** Reads an array. {@code item} must read each value. */
    private void items(Runnable item) {
        enter();
        if (!next(']')) {
            do {
                item.run();
            } while (next(','));
            space();
            expect(']');
        }
        depth--;
    }

    private void enter() {
        at++;
        if (++depth > MAX_DEPTH) {
            throw wrong("nested too deeply");
        }
    }

    private String string() {
        expect('"');
        int from = at;
        while (peek() != '"' && peek() != '\\') {
            checkPlain(text.charAt(at));
            at++;
        }
        if (peek() == '"') {
            return text.substring(from, at++);
        }
        StringBuilder out = new StringBuilder(text.substring(from, at));
        while (true) {
            char c = peek();
            at++;
            if (c == '"') {
                return out.toString();
            }
            checkPlain(c);
            out.append(c == '\\' ? escaped() : c);
        }
    }

    private void checkPlain(char c) {
        if (c < ' ') {
            throw wrong("unescaped control character in a string");
        }
    }

    private char escaped() {
        char c = peek();
        at++;
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '"', '\\', '/' -> c;
            case 'u' -> {
                if (at + 4 > text.length()) {
                    throw wrong("incomplete escape sequence");
                }
                try {
                    yield (char) Integer.parseInt(text, at, at += 4, 16);
                } catch (NumberFormatException e) {
                    throw wrong("escape sequence is not hexadecimal");
                }
            }
            default -> throw wrong("'\\" + c + "' is not an escape sequence");
        };
    }

    private Number number() {
        int from = at;
        boolean whole = true;
        while (at < text.length() && "+-.eE0123456789".indexOf(text.charAt(at)) >= 0) {
            whole &= text.charAt(at) == '-' || Character.isDigit(text.charAt(at));
            at++;
        }
        String digits = text.substring(from, at);
        if (digits.isEmpty()) {
            throw wrong("no value starts with '" + text.charAt(at) + "'");
        }
        if (!isNumber(digits)) {
            throw wrong("'" + digits + "' is not a number");
        }
        try {
            return whole && digits.length() < LONG_DIGITS ? (Number) Long.valueOf(digits) : number(digits, whole);
        } catch (NumberFormatException e) {
            throw wrong("'" + digits + "' is not a number");
        }
    }

    /** Returns a long if the number fits into one, otherwise the nearest double. */
    private static Number number(String digits, boolean isWhole) {
        BigInteger exact = isWhole && digits.length() <= LONG_DIGITS + 1 ? new BigInteger(digits) : null;
        return exact != null && exact.bitLength() < Long.SIZE
                ? (Number) exact.longValue()
                : (Number) Double.valueOf(digits);
    }

    /** RFC 8259, section 6: no plus sign, no leading zeros, and digits on both sides of the decimal point. */
    private static boolean isNumber(String text) {
        int first = text.charAt(0) == '-' ? 1 : 0;
        int point = text.indexOf('.');
        return first < text.length()
                && Character.isDigit(text.charAt(first))
                && (text.charAt(first) != '0'
                        || first + 1 == text.length()
                        || !Character.isDigit(text.charAt(first + 1)))
                && (point < 0 || (point + 1 < text.length() && Character.isDigit(text.charAt(point + 1))));
    }

    private @Nullable Object word(String word, @Nullable Object value) {
        if (!text.startsWith(word, at)) {
            throw wrong("unknown literal");
        }
        at += word.length();
        return value;
    }

    private void space() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private char peek() {
        if (at >= text.length()) {
            throw wrong("unexpected end");
        }
        return text.charAt(at);
    }

    private boolean next(char c) {
        space();
        if (peek() != c) {
            return false;
        }
        at++;
        return true;
    }

    private void expect(char c) {
        if (peek() != c) {
            throw wrong("expected '" + c + "'");
        }
        at++;
    }

    private DataException wrong(String what) {
        return new DataException("Invalid JSON at character " + (at + 1) + ": " + what + ".", null);
    }
}
