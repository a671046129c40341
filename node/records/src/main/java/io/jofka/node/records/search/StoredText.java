package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;
import io.jofka.node.rest.data.json.Swar;
import java.nio.charset.StandardCharsets;

/** Finds text in stored values. One pass over a batch is quicker than one for each value, and rules out most batches. */
@SuppressWarnings("ByteBufferBackingArray") // adds the array offset
final class StoredText implements RecordFilter {
    static final byte[] SCHEMA_HEADER = "__value_schema_id".getBytes(StandardCharsets.UTF_8);
    private static final int NOWHERE = Integer.MAX_VALUE;

    private final byte[] text;
    /** Where the text next occurs in the batch. */
    private int next;

    private boolean hasEscapes;

    StoredText(byte[] text) {
        this.text = text;
    }

    /** Never rules out a batch with a value that may have a schema or escapes, since its JSON could contain the text. */
    @Override
    public boolean beginBatch(BatchReader.Records records) {
        next = find(records, records.position());
        int base = records.data().arrayOffset();
        hasEscapes = Swar.hasBackslash(records.data().array(), base + records.position(), base + records.end());
        return next != NOWHERE
                || hasEscapes
                || BatchPrefilter.contains(
                        records, (bytes, _, _, value, valueEnd, end) -> mayHaveSchema(bytes, value, valueEnd, end));
    }

    @Override
    public boolean accepts(int partition, BatchReader.Records record) {
        if (next < record.valueStart()) {
            next = find(record, record.valueStart());
        }
        return next <= record.valueStart() + record.valueLength() - text.length;
    }

    /** Whether the value may contain the text in another spelling. */
    boolean hasEscapes(BatchReader.Records record) {
        int from = record.data().arrayOffset() + record.valueStart();
        return hasEscapes && Swar.hasBackslash(record.data().array(), from, from + record.valueLength());
    }

    private int find(BatchReader.Records records, int from) {
        int base = records.data().arrayOffset();
        int found = Swar.indexOf(records.data().array(), base + from, base + records.end(), text);
        return found < 0 ? NOWHERE : found - base;
    }

    private static boolean mayHaveSchema(byte[] bytes, int value, int headers, int end) {
        return (headers > value && (bytes[value] & ~1) == 0)
                || (end - headers > SCHEMA_HEADER.length && Swar.indexOf(bytes, headers, end, SCHEMA_HEADER) >= 0);
    }
}
