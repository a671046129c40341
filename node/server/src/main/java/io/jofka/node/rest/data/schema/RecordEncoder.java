package io.jofka.node.rest.data.schema;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts plain JSON to the keys or the values of one topic. Its methods may block to fetch metadata, and throw {@link
 * InvalidValue}, or a problem if the caller has no right to the schema or it cannot be looked up now. Belongs to one
 * request; not thread-safe.
 */
@FunctionalInterface
public interface RecordEncoder {
    int DEFAULT_SCHEMA = -1;

    RecordEncoder NONE = (_, _, _, _, _) -> {
        throw new InvalidValue("This node has no schema registry.");
    };

    /** @param idHeader the new value of {@link RecordPart#idHeader}; null if the data has the id as its prefix */
    record Encoded(ByteBuffer data, @Nullable ByteBuffer idHeader) {}

    /**
     * @param json one JSON value, in an array
     * @param message name of the Protobuf message or, if subjects are named after records, of the record
     * @param coerce whether to convert strings to the types of the schema
     * @param idHeader if the record has this header, the id stays there
     */
    Encoded encode(
            ByteBuffer json, int schemaId, @Nullable String message, boolean coerce, @Nullable ByteBuffer idHeader);

    /**
     * Encodes with a version that stays the same when others are added: the oldest that describes the class or, for a key without a class,
     * that it fits. Values without a class are encoded as by {@link #encode}.
     *
     * @param fields the same for all calls
     */
    default Encoded encodeFor(ClassFields fields, ByteBuffer json, boolean coerce) {
        return encode(json, DEFAULT_SCHEMA, null, coerce, null);
    }

    /** Like {@link #encode}, but empty if the JSON does not fit, which counts as no rejection. */
    default Optional<Encoded> tryEncode(
            ByteBuffer json, int schemaId, @Nullable String message, boolean coerce, @Nullable ByteBuffer idHeader) {
        return Optional.empty();
    }

    /** The fields of all versions that {@link #encode} may choose with these arguments. */
    default Columns columns(int schemaId, @Nullable String message) {
        return Columns.NONE;
    }

    /** The Protobuf messages of a schema, or of the version that is preferred, with the default first. */
    default List<String> messages(int schemaId) {
        return List.of();
    }

    /** Whether JSON that names no schema is encoded. */
    default boolean isTyped() {
        return false;
    }

    /** Whether the topic rejects data without a schema. */
    default boolean isRequired() {
        return false;
    }

    /** Checks bytes as the leader will. */
    default void check(ByteBuffer data, @Nullable ByteBuffer idHeader) {}

    /** Whether the results so far may have been different with the registry as of this metadata index. */
    default boolean hasChangedSince(long index) {
        return false;
    }
}
