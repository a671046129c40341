package io.jofka.node.records.files;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.TopicSchemas;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives saved records the ids that their schemas have in this cluster. An id means nothing in another cluster, but a GUID follows
 * from the text of its schema. Not thread-safe.
 */
final class DumpSchemas {
    private static final int ID_BYTES = 5;

    private record Named(RecordPart part, UUID guid) {}

    private final TopicSchemas schemas;
    private final String topic;
    private final boolean keepsBytes;
    private final Map<Integer, UUID> guids = new HashMap<>();
    private final Map<Named, Integer> ids = new HashMap<>();

    /** @param keepsBytes whether stored bytes stay as they are, whatever their ids mean here */
    DumpSchemas(TopicSchemas schemas, String topic, boolean keepsBytes) {
        this.schemas = schemas;
        this.topic = topic;
        this.keepsBytes = keepsBytes;
    }

    /** The number with which stored data or its header begins, or -1. */
    static int idIn(ByteBuffer data, @Nullable ByteBuffer idHeader) {
        ByteBuffer bytes = idHeader == null ? data : idHeader;
        return bytes.remaining() >= ID_BYTES && bytes.get(bytes.position()) == 0
                ? bytes.getInt(bytes.position() + 1)
                : -1;
    }

    /** Null for an empty text. */
    static @Nullable UUID guid(String text) {
        InvalidFile.throwIf(
                !text.isEmpty() && !text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"),
                "'" + Parameters.abbreviate(text) + "' is not the GUID of a schema.");
        return text.isEmpty() ? null : UUID.fromString(text);
    }

    /** Throws a problem if this cluster lacks a schema. A key that gets other bytes chooses its partition again. */
    FileRecord translate(FileRecord saved) {
        if (saved.key().guid() == null && saved.value().guid() == null) {
            return saved;
        }
        List<RecordHeader> headers = new ArrayList<>(saved.headers());
        FileRecord.Part key = translate(RecordPart.KEY, saved.key(), headers);
        boolean moves = id(saved.key(), null) != id(key, null) && RecordPart.KEY.idIn(headers) == null;
        return new FileRecord(
                key,
                translate(RecordPart.VALUE, saved.value(), headers),
                headers,
                saved.partition(),
                saved.timestampMs(),
                moves ? FileRecord.UNKNOWN_COUNT : saved.partitionCount());
    }

    private static int id(FileRecord.Part part, @Nullable ByteBuffer idHeader) {
        byte[] bytes = part.bytes();
        return bytes == null || part.kind() == FileRecord.Kind.DECODED
                ? part.schemaId()
                : idIn(ByteBuffer.wrap(bytes), idHeader);
    }

    private FileRecord.Part translate(RecordPart part, FileRecord.Part saved, List<RecordHeader> headers) {
        UUID guid = saved.guid();
        byte[] bytes = saved.bytes();
        ByteBuffer header = part.idIn(headers);
        int savedId = id(saved, header);
        boolean isDecoded = saved.kind() == FileRecord.Kind.DECODED;
        if (guid == null
                || bytes == null
                || savedId < 0
                || (keepsBytes && !isDecoded)
                || guid.equals(guids.computeIfAbsent(
                        savedId, _ -> schemas.guid(savedId).orElse(null)))) {
            return saved;
        }
        int id = ids.computeIfAbsent(
                new Named(part, guid),
                _ -> schemas.id(topic, part, guid).orElseThrow(() -> unknown(part, savedId, guid, isDecoded)));
        if (isDecoded) {
            return new FileRecord.Part(bytes, saved.kind(), id, saved.message());
        } else if (header == null) {
            return FileRecord.Part.stored(withId(bytes.clone(), id).array(), null);
        }
        RecordHeader changed = new RecordHeader(part.idHeader(), withId(JsonPrinter.array(header), id));
        headers.replaceAll(one -> one.name().equals(changed.name()) ? changed : one);
        return saved;
    }

    private static ByteBuffer withId(byte[] bytes, int id) {
        return ByteBuffer.wrap(bytes).putInt(1, id);
    }

    private static ProblemException unknown(RecordPart part, int id, UUID guid, boolean isDecoded) {
        ProblemException problem = new ProblemException(
                Fault.INVALID_RECORD,
                "The " + part.text() + " was saved with schema " + id + " (GUID " + guid
                        + "), which this cluster does not have. Register that schema here first; it may get another id."
                        + (isDecoded ? "" : " Or store the bytes with their old id."));
        return isDecoded ? problem : problem.suggest("encode=false");
    }
}
