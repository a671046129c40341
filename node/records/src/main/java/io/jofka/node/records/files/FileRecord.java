package io.jofka.node.records.files;

import io.jofka.api.batch.RecordHeader;
import io.jofka.node.rest.data.schema.RecordEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record as a file has it.
 *
 * @param partition -1 if the file does not say
 * @param timestampMs likewise
 * @param sourceTopic for a dump the topic that it was read from, or empty if it does not name it; null for other records
 */
record FileRecord(
        Part key,
        Part value,
        List<RecordHeader> headers,
        int partition,
        long timestampMs,
        @Nullable String sourceTopic) {
    /** A key or value. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Part(
            byte @Nullable [] bytes,
            Kind kind,
            int schemaId,
            @Nullable String message) {
        Part(byte @Nullable [] bytes, Kind kind) {
            this(bytes, kind, RecordEncoder.DEFAULT_SCHEMA, null);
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
        this(new Part(key, Kind.PLAIN), new Part(value, kind), List.of(), -1, -1, null);
    }
}
