package io.jofka.node.rest.data.schema;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts keys and values that have a schema to plain JSON. Belongs to one reader; not thread-safe. */
@FunctionalInterface
public interface RecordDecoder {
    int NO_SCHEMA = -1;

    RecordDecoder NONE = (_, _, _, _, _, _) -> NO_SCHEMA;

    /**
     * Appends the key or value as JSON on one line, and returns the id of its schema. Appends nothing if it returns
     * {@link #NO_SCHEMA}, which is quick, or throws. May block to fetch metadata. If that fails, it throws the problem
     * {@code METADATA_BEHIND}, and the reader must not advance past the record.
     *
     * @param anyId whether all data that begins like an id must decode, even if it may be a number
     * @throws InvalidValue if the bytes should have been decoded, but cannot be
     */
    int decode(String topic, RecordPart part, LogRecord record, boolean anyId, JsonView view, JsonOut out);

    /** The key or value as JSON; null if it is null or has no schema. Throws like {@link #decode}. */
    default @Nullable ByteBuffer json(String topic, RecordPart part, LogRecord record, JsonView view) {
        JsonOut out = new JsonOut(0);
        boolean isNull = (part == RecordPart.KEY ? record.key() : record.value()) == null;
        return isNull || decode(topic, part, record, false, view, out) == NO_SCHEMA
                ? null
                : ByteBuffer.wrap(out.array(), 0, out.length());
    }

    /** Whether the data for which {@link #decode} has last returned {@link #NO_SCHEMA} may still have one, since it begins with an id. */
    default boolean hasSkippedId() {
        return false;
    }

    /** Whether the client's class has all fields of the schema version last used for decoding; empty without either. */
    default Optional<Boolean> isExactFit() {
        return Optional.empty();
    }

    /** The name of the Protobuf message type that was decoded last; empty if it is the first type in its schema. */
    default Optional<String> message() {
        return Optional.empty();
    }
}
