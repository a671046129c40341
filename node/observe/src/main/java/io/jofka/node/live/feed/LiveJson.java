package io.jofka.node.live.feed;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/** Writes the JSON of this package without data binding, since it is written all the time. Thread-safe. */
public final class LiveJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private LiveJson() {}

    /** Writes the members of an object. */
    public interface Members {
        void write(JsonGenerator out) throws IOException;
    }

    public static byte[] object(Members members) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
            out.writeStartObject();
            members.write(out);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Writes text, numbers and booleans. */
    public static void scalars(JsonGenerator out, String name, Map<String, Object> values) throws IOException {
        out.writeObjectFieldStart(name);
        for (Map.Entry<String, Object> entry : values.entrySet()) {
            out.writeFieldName(entry.getKey());
            switch (entry.getValue()) {
                case Boolean bit -> out.writeBoolean(bit);
                case Integer number -> out.writeNumber(number);
                case Long number -> out.writeNumber(number);
                case Double number -> out.writeNumber(number);
                case Float number -> out.writeNumber(number);
                default -> out.writeString(entry.getValue().toString());
            }
        }
        out.writeEndObject();
    }
}
