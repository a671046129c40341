package io.jofka.node.records.files;

import io.jofka.api.batch.RecordHeader;
import io.jofka.node.rest.data.schema.RecordEncoder;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A record as a file has it.
 *
 * @param partition -1 if the file does not say
 * @param timestampMs likewise
 * @param partitionCount of the topic from which it was saved; otherwise {@link #UNKNOWN_COUNT} or {@link #NOT_SAVED}
 */
record FileRecord(
        Part key, Part value, List<RecordHeader> headers, int partition, long timestampMs, int partitionCount) {
    static final int UNKNOWN_COUNT = 0;
    static final int NOT_SAVED = -1;

    /**
     * A key or value.
     *
     * @param guid of the schema that it had when it was saved, whose id may be another one in this cluster
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Part(
            byte @Nullable [] bytes,
            Kind kind,
            int schemaId,
            @Nullable String message,
            @Nullable UUID guid) {
        Part(byte @Nullable [] bytes, Kind kind) {
            this(bytes, kind, RecordEncoder.DEFAULT_SCHEMA, null);
        }

        Part(byte @Nullable [] bytes, Kind kind, int schemaId, @Nullable String message) {
            this(bytes, kind, schemaId, message, null);
        }

        static Part stored(byte @Nullable [] bytes, @Nullable UUID guid) {
            return new Part(bytes, Kind.STORED, RecordEncoder.DEFAULT_SCHEMA, null, guid);
        }

        /** Text of which it is not known whether it is JSON. */
        static Part ofText(byte[] text) {
            return new Part(text, RawJson.isObjectOrArray(text) ? Kind.PLAIN : Kind.TEXT);
        }
    }

    enum Kind {
        /** Text or JSON, which the schema of the topic encodes if there is one. */
        PLAIN,
        /** A string or, if the schema allows none, JSON. */
        TEXT,
        /** A JSON object with the cells of a row. */
        ROW,
        /** The bytes of a dump. */
        STORED,
        /** The JSON of a dump that names its schema. */
        DECODED
    }

    FileRecord(byte @Nullable [] key, byte[] value, Kind kind) {
        this(new Part(key, Kind.PLAIN), new Part(value, kind), List.of(), -1, -1, NOT_SAVED);
    }
}
