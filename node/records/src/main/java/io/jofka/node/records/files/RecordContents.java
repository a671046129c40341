package io.jofka.node.records.files;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.TopicSchemas;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Gives the key and the value of a record as a file shows them: decoded if they have a schema, unless the request is raw. */
final class RecordContents {
    /**
     * @param schemaId {@link RecordDecoder#NO_SCHEMA} if the bytes are the stored ones
     * @param guid of the schema, also for stored bytes that have its id
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(byte[] bytes, int schemaId, Optional<String> message, Optional<UUID> guid) {
        boolean isDecoded() {
            return schemaId != RecordDecoder.NO_SCHEMA;
        }
    }

    private final TopicImage topic;
    private final TopicSchemas schemas;
    private final RecordDecoder decoder;
    private final RecordFormat format;
    private final boolean isRaw;
    private final Map<Integer, UUID> guids = new HashMap<>();

    /** Other data can begin like an id, so a raw request decodes the first record of each run with the same one. */
    private final Map<RecordPart, Integer> lastIds = new EnumMap<>(RecordPart.class);

    RecordContents(TopicImage topic, TopicSchemas schemas, RecordFormat format, boolean isRaw) {
        this.topic = topic;
        this.schemas = schemas;
        this.decoder = schemas.decoder(RecordWriter.mayDescribe());
        this.format = format;
        this.isRaw = isRaw;
    }

    String topic() {
        return topic.name();
    }

    int partitionCount() {
        return topic.partitions().size();
    }

    /** Empty for null. What does not decode keeps its bytes. */
    Optional<Content> of(RecordPart part, LogRecord record) {
        ByteBuffer stored = part == RecordPart.KEY ? record.key() : record.value();
        if (stored == null) {
            return Optional.empty();
        }
        int storedId = DumpSchemas.idIn(stored, part.idIn(record.headers()));
        if (isRaw && (storedId < 0 || storedId == lastIds.getOrDefault(part, -1))) {
            return asStored(stored, storedId);
        }
        JsonOut json = new JsonOut(0);
        boolean anyId = (part == RecordPart.KEY ? format.key() : format.value()) == RecordFormat.Style.SCHEMA;
        try {
            int id = decoder.decode(topic(), part, record, anyId, format.view(), json);
            if (id == RecordDecoder.NO_SCHEMA) {
                return asStored(stored, -1);
            }
            lastIds.put(part, storedId);
            // JSON cannot tell an encoded null from a missing value
            return isRaw || json.array()[0] == 'n'
                    ? asStored(stored, storedId)
                    : Optional.of(new Content(RawJson.bytes(json), id, decoder.message(), guid(id)));
        } catch (InvalidValue undecodable) {
            return asStored(stored, storedId);
        }
    }

    private Optional<Content> asStored(ByteBuffer stored, int id) {
        return Optional.of(new Content(JsonPrinter.array(stored), RecordDecoder.NO_SCHEMA, Optional.empty(), guid(id)));
    }

    private Optional<UUID> guid(int id) {
        // only the ids that exist are kept, since binary data has any number of others
        return Optional.ofNullable(
                id < 0 ? null : guids.computeIfAbsent(id, _ -> schemas.guid(id).orElse(null)));
    }
}
