package io.jofka.cli.backup;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.model.RegisteredSchema;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the schema that a saved key or value names. A name is an id or a GUID, as text. */
final class SchemaIds {
    static final List<String> PARTS = List.of("key", "value");

    private SchemaIds() {}

    static Stream<String> of(RegisteredSchema schema) {
        return Stream.concat(Stream.of(Integer.toString(schema.id())), Stream.ofNullable(schema.guid()));
    }

    /** Returns an empty text if the part names no schema, and null if it is null. */
    static @Nullable String of(LogRecord record, String part) {
        ByteBuffer bytes = part.equals("key") ? record.key() : record.value();
        if (bytes == null) {
            return null;
        }
        for (RecordHeader header : record.headers()) {
            if (header.value() != null && header.name().equals("__" + part + "_schema_id")) {
                bytes = header.value();
            }
        }
        ByteBuffer prefix = bytes.duplicate();
        int kind = prefix.hasRemaining() ? prefix.get() : -1;
        if (kind == 0 && prefix.remaining() >= Integer.BYTES) {
            return Integer.toString(prefix.getInt());
        }
        return kind == 1 && prefix.remaining() >= 2 * Long.BYTES
                ? new UUID(prefix.getLong(), prefix.getLong()).toString()
                : "";
    }
}
