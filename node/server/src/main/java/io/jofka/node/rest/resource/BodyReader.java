package io.jofka.node.rest.resource;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.JsonBodies;
import io.jofka.node.rest.data.exchange.BadEncoding;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Optional;

/** Reads an administrative request body into its record, within limits. Thread-safe. */
public final class BodyReader implements MessageBodyReader<Record> {
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 32;

    private final JsonBodies json = new JsonBodies(MAX_DEPTH);

    @Override
    public boolean isReadable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
        return type.isRecord();
    }

    @Override
    public Record readFrom(
            Class<Record> type,
            Type genericType,
            Annotation[] annotations,
            MediaType mediaType,
            MultivaluedMap<String, String> headers,
            InputStream entity) {
        return read(type, bytes(entity));
    }

    /** Reads the record of an optional body. */
    public <T extends Record> Optional<T> readOptional(Class<T> type, InputStream entity) {
        byte[] bytes = bytes(entity);
        return bytes.length == 0 ? Optional.empty() : Optional.of(read(type, bytes));
    }

    private <T extends Record> T read(Class<T> type, byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new ProblemException(
                    Fault.BODY_TOO_LARGE, "The body is larger than the limit of " + MAX_BYTES + " bytes.");
        }
        return json.read(type, bytes, bytes.length);
    }

    private byte[] bytes(InputStream entity) {
        try {
            return entity.readNBytes(MAX_BYTES + 1);
        } catch (BadEncoding e) {
            throw new ProblemException(e.fault(), e.detail());
        } catch (IOException e) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The body is incomplete.");
        }
    }
}
