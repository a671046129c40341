package io.jofka.node.proxy.produce;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Finds where the documents of concatenated JSON end. Not thread-safe. */
final class DocumentEnds {
    /** The limit of a document bounds its tokens. The names of clients stay out of the shared symbol table. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Null between two documents. */
    private @Nullable JsonParser unfinished;

    /**
     * Index of the last byte of the current document, or -1. The range continues that of the previous call. A malformed
     * document ends with the range that has its error, so that it is reported without delay.
     */
    int find(byte[] chunk, int from, int to) {
        try {
            JsonParser parser = unfinished == null ? JSON.createNonBlockingByteArrayParser() : unfinished;
            unfinished = null;
            ((ByteArrayFeeder) parser.getNonBlockingInputFeeder()).feedInput(chunk, from, to);
            while (parser.nextToken() != JsonToken.NOT_AVAILABLE) {
                if (parser.getParsingContext().inRoot()) {
                    try (parser) {
                        return to - 1 - parser.releaseBuffered(OutputStream.nullOutputStream());
                    }
                }
            }
            unfinished = parser;
            return -1;
        } catch (IOException malformed) {
            return to - 1;
        }
    }
}
