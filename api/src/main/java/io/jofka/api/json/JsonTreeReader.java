package io.jofka.api.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses one JSON document into maps, lists, strings, numbers, booleans and null. Its methods throw {@link JsonFault}. Not thread-safe. */
public final class JsonTreeReader {
    private final byte[] bytes;
    private final JsonScanner scanner;
    private final Options options;
    private int depth;

    /**
     * How a document is read.
     *
     * @param numbers converts the text of a valid number, or throws a {@link NumberFormatException} if it is too large
     */
    public record Options(int maxDepth, boolean rejectsDuplicates, Function<String, Number> numbers) {}

    public JsonTreeReader(byte[] bytes, int from, int to, Options options) {
        this.bytes = bytes;
        this.scanner = new JsonScanner(bytes, from, to, options.maxDepth());
        this.options = options;
        scanner.allowUnpairedSurrogates();
    }

    public @Nullable Object read() {
        Object value = value();
        scanner.expectEnd();
        return value;
    }

    /** The members of an object as they are written; empty if the document is something else. */
    public Map<String, String> rawMembers() {
        Map<String, String> members = new LinkedHashMap<>();
        if (scanner.peek() == '{') {
            elements('}', () -> members.put(name(members.keySet()), raw()));
        } else {
            scanner.value();
        }
        scanner.expectEnd();
        return members;
    }

    /** The items of an array as they are written; empty if the document is something else. */
    public List<String> rawItems() {
        List<String> items = new ArrayList<>();
        if (scanner.peek() == '[') {
            elements(']', () -> items.add(raw()));
        } else {
            scanner.value();
        }
        scanner.expectEnd();
        return items;
    }

    private @Nullable Object value() {
        int first = scanner.peek();
        if (first == '{') {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            elements('}', () -> members.put(name(options.rejectsDuplicates() ? members.keySet() : Set.of()), value()));
            return members;
        }
        if (first == '[') {
            List<@Nullable Object> items = new ArrayList<>();
            elements(']', () -> items.add(value()));
            return items;
        }
        if (first == '"') {
            scanner.string();
            return unescape(token());
        }
        scanner.value();
        return switch (first) {
            case 't' -> true;
            case 'f' -> false;
            case 'n' -> null;
            default -> number();
        };
    }

    private void elements(char close, Runnable readElement) {
        if (++depth > options.maxDepth()) {
            throw scanner.fault("nested too deeply");
        }
        scanner.expect(close == '}' ? '{' : '[');
        if (!scanner.take(close)) {
            do {
                readElement.run();
            } while (scanner.more(close));
        }
        depth--;
    }

    private String name(Set<String> earlier) {
        scanner.name();
        String name = unescape(token());
        if (earlier.contains(name)) {
            throw scanner.fault("duplicate field '" + name.substring(0, Math.min(name.length(), 80)) + "'");
        }
        return name;
    }

    private Number number() {
        try {
            return options.numbers().apply(token());
        } catch (NumberFormatException e) {
            throw scanner.fault("a number is too long or too large");
        }
    }

    private String raw() {
        scanner.value();
        return token();
    }

    private String token() {
        return new String(bytes, scanner.tokenStart(), scanner.tokenLength(), StandardCharsets.UTF_8);
    }

    /** The scanner has validated the escapes. */
    private static String unescape(String token) {
        if (token.indexOf('\\') < 0) {
            return token;
        }
        StringBuilder text = new StringBuilder(token.length());
        for (int i = 0; i < token.length(); i++) {
            if (token.charAt(i) != '\\') {
                text.append(token.charAt(i));
            } else if (token.charAt(++i) == 'u') {
                text.append((char) Integer.parseInt(token, i + 1, i + 5, 16));
                i += 4;
            } else {
                text.append("\b\f\n\r\t\"\\/".charAt("bfnrt\"\\/".indexOf(token.charAt(i))));
            }
        }
        return text.toString();
    }
}
