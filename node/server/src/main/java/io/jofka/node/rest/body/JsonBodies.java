package io.jofka.node.rest.body;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonTreeReader;
import io.jofka.api.json.Utf8;
import io.jofka.node.rest.ProblemException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/** Reads JSON bodies into records. Invalid JSON is a 400; a body that does not match its record is a 422. Thread-safe. */
public final class JsonBodies {
    /** Maximum nesting depth of a body that no administrator configures. */
    private static final int MAX_DEPTH = 32;

    private static final int MAX_NUMBER_LENGTH = 64;

    private final JsonTreeReader.Options options;
    private final boolean convertsScalars;

    public JsonBodies() {
        this(MAX_DEPTH);
    }

    public JsonBodies(int maxDepth) {
        this(maxDepth, false);
    }

    /** Also accepts numbers and booleans in quotes, and in place of strings. */
    public static JsonBodies convertingScalars() {
        return new JsonBodies(MAX_DEPTH, true);
    }

    private JsonBodies(int maxDepth, boolean convertsScalars) {
        this.convertsScalars = convertsScalars;
        this.options = new JsonTreeReader.Options(maxDepth, true, JsonBodies::number);
    }

    /** Reads the first {@code length} bytes, with or without a byte order mark. */
    public <T extends Record> T read(Class<T> type, byte[] bytes, int length) {
        int start = Utf8.start(bytes, 0, length);
        if (start < 0) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The body must be UTF-8, not UTF-16 or UTF-32.");
        }
        if (start == length) {
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST, "The request has no body, but the operation requires one.");
        }
        try {
            return BodyBinding.bind(new JsonTreeReader(bytes, start, length, options).read(), type, convertsScalars);
        } catch (JsonFault e) {
            String before = new String(bytes, start, e.position(), StandardCharsets.UTF_8);
            long line = 1 + before.chars().filter(c -> c == '\n').count();
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST,
                    "The body is malformed at line " + line + ", column " + (before.length() - before.lastIndexOf('\n'))
                            + ": " + e.getMessage() + ".");
        }
    }

    private static Number number(String text) {
        if (text.length() > MAX_NUMBER_LENGTH) {
            throw new NumberFormatException();
        }
        return new BigDecimal(text);
    }
}
