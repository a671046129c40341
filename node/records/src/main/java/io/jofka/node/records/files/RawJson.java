package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.google.common.primitives.Bytes;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Takes JSON apart without changing how it is written. Methods throw {@link InvalidFile} if it is invalid. */
final class RawJson {
    static final int MAX_DEPTH = 1_000;

    /** The limit of a record bounds its tokens. The names of clients stay out of the shared symbol table. */
    static final JsonFactory LENIENT = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH + 1)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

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

    /** The value without the white space around it, its comments, and the commas after its last members and elements. */
    static byte[] value(byte[] json) {
        try {
            return scan(json, scanner -> value(scanner, json));
        } catch (InvalidFile invalid) {
            byte[] strict = strict(json);
            return scan(strict, scanner -> value(scanner, strict));
        }
    }

    /** Copies the tokens, and what is between them unless JSON forbids it. From an error on, it copies everything. */
    private static byte[] strict(byte[] json) {
        String text = new String(json, ISO_8859_1);
        JsonOut out = new JsonOut(json.length);
        int end = 0;
        try (JsonParser parser = LENIENT.createParser(text.toCharArray())) {
            for (JsonToken last = null, token; (token = parser.nextToken()) != null; last = token) {
                int start = (int) parser.currentTokenLocation().getCharOffset();
                String separator = last == null || last.isStructStart() || token.isStructEnd()
                        ? ""
                        : last == JsonToken.FIELD_NAME ? ":" : ",";
                String gap = text.substring(end, start);
                out.ascii(gap.strip().equals(separator) ? gap : separator + (gap.contains("\n") ? "\n" : ""));
                end = start;
                JsonScanner scanner = new JsonScanner(json, start, json.length, 1);
                if (!token.isStructStart() && !token.isStructEnd()) {
                    scanner.verbatimValue();
                }
                end = Math.max(start + 1, scanner.position());
                out.raw(json, start, end);
            }
        } catch (IOException | JsonFault leftToTheScanner) {
            out.raw(json, end, json.length);
        }
        return bytes(out);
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

    static boolean isObjectOrArray(byte[] text) {
        return JsonText.isObjectOrArray(text, 0, text.length, MAX_DEPTH);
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
        JsonScanner scanner = new JsonScanner(json, 0, json.length, 1);
        JsonOut compact = new JsonOut(json.length);
        for (int next = scanner.peek(); next >= 0; next = scanner.peek()) {
            if (next == '"') {
                scanner.verbatimValue();
                compact.raw(json, scanner.tokenStart(), scanner.tokenEnd());
            } else {
                scanner.expect((char) next);
                compact.raw((byte) next);
            }
        }
        return bytes(compact);
    }

    /** For a message. */
    static String quote(byte[] json) {
        return Parameters.abbreviate(new String(json, UTF_8));
    }

    static byte[] bytes(JsonOut out) {
        return Arrays.copyOf(out.array(), out.length());
    }
}
