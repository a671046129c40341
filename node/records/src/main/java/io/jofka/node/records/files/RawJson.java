package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.json.JsonOut;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes JSON apart without changing how it is written. Methods throw {@link InvalidFile} if it is invalid. */
final class RawJson {
    static final int MAX_DEPTH = 1_000;

    /** Strings match too, so that their content does not. */
    private static final Pattern TRAILING_COMMA =
            Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\"?|[\\[{,]\\s*+,)|,(\\s*+[]}])", Pattern.DOTALL);

    private RawJson() {}

    private static <T> T scan(byte[] json, Function<JsonScanner, T> read) {
        JsonScanner scanner = new JsonScanner(json, 0, json.length, MAX_DEPTH);
        scanner.allowUnpairedSurrogates();
        try {
            T result = read.apply(scanner);
            scanner.expectEnd();
            return result;
        } catch (JsonFault fault) {
            FileText.requireUtf8(json);
            throw new InvalidFile("Invalid JSON at byte " + (fault.position() + 1) + ": " + fault.getMessage() + ".");
        }
    }

    private static byte[] value(JsonScanner scanner, byte[] json) {
        scanner.value();
        return Arrays.copyOfRange(json, scanner.tokenStart(), scanner.tokenEnd());
    }

    /** The value without the white space around it, and without commas after its last members and elements. */
    static byte[] value(byte[] json) {
        try {
            return scan(json, scanner -> value(scanner, json));
        } catch (InvalidFile invalid) {
            byte[] repaired = TRAILING_COMMA
                    .matcher(new String(json, ISO_8859_1))
                    .replaceAll("$1$2")
                    .getBytes(ISO_8859_1);
            return scan(repaired, scanner -> value(scanner, repaired));
        }
    }

    /** Empty for other values than objects. */
    static Map<String, byte[]> members(byte[] json) {
        return scan(json, scanner -> {
            Map<String, byte[]> members = new LinkedHashMap<>();
            if (!scanner.take('{')) {
                scanner.value();
                return members;
            }
            for (boolean more = !scanner.take('}'); more; more = scanner.more('}')) {
                int start = scanner.position();
                scanner.name();
                members.put(string(Arrays.copyOfRange(json, start, scanner.tokenEnd() + 1)), value(scanner, json));
            }
            return members;
        });
    }

    static List<byte[]> items(byte[] array) {
        return scan(array, scanner -> {
            List<byte[]> items = new ArrayList<>();
            scanner.expect('[');
            for (boolean more = !scanner.take(']'); more; more = scanner.more(']')) {
                items.add(value(scanner, array));
            }
            return items;
        });
    }

    /** The member with this name, or else a nested one such as {@code customer.id}. */
    static Optional<byte[]> member(Map<String, byte[]> members, String name) {
        int dot = name.indexOf('.');
        return members.containsKey(name) || dot < 0
                ? Optional.ofNullable(members.get(name))
                : Optional.ofNullable(members.get(name.substring(0, dot)))
                        .flatMap(inner -> member(members(inner), name.substring(dot + 1)));
    }

    static boolean isNull(byte @Nullable [] value) {
        return value == null || value[0] == 'n';
    }

    static String string(byte[] value) {
        JsonScanner scanner = new JsonScanner(value, 0, value.length, 1);
        if (scanner.peek() != '"') {
            throw new InvalidFile(quote(value) + " is not a string.");
        }
        try {
            scanner.string();
            return JsonText.string(scanner.text());
        } catch (JsonFault unpaired) {
            throw new InvalidFile("A string has half of a surrogate pair, which UTF-8 cannot store.");
        }
    }

    /** The text of a string, other JSON on one line, or null for null. */
    static byte @Nullable [] text(byte @Nullable [] value) {
        if (value == null || isNull(value)) {
            return null;
        }
        return value[0] == '"' ? string(value).getBytes(UTF_8) : oneLine(value);
    }

    /** Valid JSON on one line: unchanged if it is, and otherwise without its white space. */
    static byte[] oneLine(byte[] json) {
        if (Bytes.indexOf(json, (byte) '\n') < 0) {
            return json;
        }
        ByteArrayOutputStream compact = new ByteArrayOutputStream(json.length);
        boolean isString = false;
        boolean isEscaped = false;
        for (byte b : json) {
            if (isString || (b & 0xff) > ' ') {
                compact.write(b);
            }
            isString ^= b == '"' && !isEscaped;
            isEscaped = b == '\\' && !isEscaped;
        }
        return compact.toByteArray();
    }

    /** For a message. */
    static String quote(byte[] json) {
        return Parameters.abbreviate(new String(json, UTF_8));
    }

    static byte[] bytes(JsonOut out) {
        return Arrays.copyOf(out.array(), out.length());
    }
}
