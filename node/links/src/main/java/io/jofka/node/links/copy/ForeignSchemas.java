package io.jofka.node.links.copy;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.links.machine.CopyStep;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps records out of a copy that every reader would decode with the wrong schema. Pure.
 *
 * @param ids of schemas here that may mean other schemas at the source
 */
record ForeignSchemas(Set<Integer> ids) {
    private static final int PREFIX_BYTES = 1 + Integer.BYTES;

    /** Returns the step with only the batches before the first that names such an id, or a retry if that is the first. */
    CopyStep limit(CopyStep step) {
        if (ids.isEmpty() || !(step instanceof CopyStep.Append append)) {
            return step;
        }
        ByteBuffer bytes = append.batches();
        int size = 0;
        for (int i = 0; i < append.parsed().size(); i++) {
            BatchHeader header = append.parsed().get(i).header();
            OptionalInt id = header.isControl() ? OptionalInt.empty() : firstIn(bytes, bytes.position() + size);
            if (id.isPresent()) {
                return i > 0
                        ? new CopyStep.Append(
                                bytes.slice(bytes.position(), size),
                                append.parsed().subList(0, i),
                                append.expired())
                        : new CopyStep.Retry(
                                "the next record names schema " + id.getAsInt()
                                        + ", and this cluster's schema with that id is not known to be the source's."
                                        + " Let the link copy the registry, which compares them, and permanently delete the schema here if they differ."
                                        + " If the records have no schemas, or you have imported them, set registry of the link to false");
            }
            size += header.sizeBytes();
        }
        return step;
    }

    private OptionalInt firstIn(ByteBuffer batches, int position) {
        try {
            return BatchReader.of(batches, position, InflationLimits.defaults()).toList().stream()
                    .flatMapToInt(record -> IntStream.of(idOf(record, RecordPart.KEY), idOf(record, RecordPart.VALUE)))
                    .filter(ids::contains)
                    .findFirst();
        } catch (BadBatch unreadable) {
            return OptionalInt.empty(); // no reader here can decode it either
        }
    }

    /** 0 if it has none. A key of eight bytes is taken for a number. */
    private static int idOf(LogRecord record, RecordPart part) {
        ByteBuffer header = part.idIn(record.headers());
        ByteBuffer data = part == RecordPart.KEY ? record.key() : record.value();
        ByteBuffer prefix = header != null ? header : data;
        if (prefix == null
                || prefix.remaining() < PREFIX_BYTES
                || (header == null && part == RecordPart.KEY && prefix.remaining() == Long.BYTES)) {
            return 0;
        }
        return prefix.get(prefix.position()) == 0 ? prefix.getInt(prefix.position() + 1) : 0;
    }
}
