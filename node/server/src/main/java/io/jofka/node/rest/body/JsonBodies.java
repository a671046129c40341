package io.jofka.node.rest.body;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.json.Utf8;

/** Reads JSON bodies into records. Invalid JSON is a 400; a body that does not match its record is a 422. Thread-safe. */
public final class JsonBodies {
    /** Maximum nesting depth of a body that no administrator configures. */
    private static final int MAX_DEPTH = 32;

    private final JsonBodyParser parser;

    public JsonBodies() {
        this(MAX_DEPTH);
    }

    public JsonBodies(int maxDepth) {
        this.parser = new JsonBodyParser(maxDepth);
    }

    /** Reads the first {@code length} bytes, with or without a byte order mark. */
    public <T extends Record> T read(Class<T> type, byte[] bytes, int length) {
        int start = Utf8.start(bytes, 0, length);
        if (start < 0) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The body must be UTF-8, not UTF-16 or UTF-32.");
        }
        return BodyBinding.bind(parser.read(bytes, start, length), type);
    }
}
