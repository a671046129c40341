package io.jofka.node.records.files;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Gives the key and the value of a record as a file shows them: decoded if they have a schema, unless the request is raw. */
final class RecordContents {
    /** @param schemaId {@link RecordDecoder#NO_SCHEMA} if the bytes are the stored ones */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(byte[] bytes, int schemaId, Optional<String> message) {
        boolean isDecoded() {
            return schemaId != RecordDecoder.NO_SCHEMA;
        }
    }

    private final String topic;
    private final RecordDecoder decoder;
    private final RecordFormat format;

    RecordContents(String topic, RecordDecoder decoder, RecordFormat format) {
        this.topic = topic;
        this.decoder = decoder;
        this.format = format;
    }

    String topic() {
        return topic;
    }

    /** Empty for null. What does not decode keeps its bytes. */
    Optional<Content> of(RecordPart part, LogRecord record) {
        ByteBuffer stored = part == RecordPart.KEY ? record.key() : record.value();
        return stored == null
                ? Optional.empty()
                : decode(part, record)
                        .or(() -> Optional.of(
                                new Content(JsonPrinter.array(stored), RecordDecoder.NO_SCHEMA, Optional.empty())));
    }

    private Optional<Content> decode(RecordPart part, LogRecord record) {
        JsonOut json = new JsonOut(0);
        boolean anyId = (part == RecordPart.KEY ? format.key() : format.value()) == RecordFormat.Style.SCHEMA;
        try {
            int id = decoder.decode(topic, part, record, anyId, format.view(), json);
            // JSON cannot tell an encoded null from a missing value
            return id == RecordDecoder.NO_SCHEMA || json.array()[0] == 'n'
                    ? Optional.empty()
                    : Optional.of(new Content(RawJson.bytes(json), id, decoder.message()));
        } catch (InvalidValue undecodable) {
            return Optional.empty();
        }
    }
}
