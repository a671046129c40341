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

    StoredText(byte[] text) {
        this.text = text;
    }

    /** Never rules out a batch with a value that may have a schema, since its JSON could contain the text. */
    @Override
    public boolean beginBatch(BatchReader.Records records) {
        next = find(records, records.position());
        int base = records.data().arrayOffset();
        return next != NOWHERE
                || mayHaveSchema(records.data().array(), base + records.position(), base + records.end());
    }

    @Override
    public boolean accepts(int partition, BatchReader.Records record) {
        if (next < record.valueStart()) {
            next = find(record, record.valueStart());
        }
        return next <= record.valueStart() + record.valueLength() - text.length;
    }

    private int find(BatchReader.Records records, int from) {
        int base = records.data().arrayOffset();
        int found = Swar.indexOf(records.data().array(), base + from, base + records.end(), text);
        return found < 0 ? NOWHERE : found - base;
    }

    /** Reads only the lengths of each record and the first byte of its value. True also if the lengths do not add up. */
    private static boolean mayHaveSchema(byte[] bytes, int from, int to) {
        boolean hasHeaders = false;
        int at = from;
        try {
            while (at < to) {
                int attributes = afterNumber(bytes, at);
                int end = attributes + length(bytes, at);
                int keyLength = afterNumber(bytes, afterNumber(bytes, attributes + 1));
                int valueLength = afterNumber(bytes, keyLength) + length(bytes, keyLength);
                int value = afterNumber(bytes, valueLength);
                int headerCount = value + length(bytes, valueLength);
                if (headerCount >= end || (headerCount > value && (bytes[value] & ~1) == 0)) {
                    return true;
                }
                hasHeaders |= bytes[headerCount] != 0;
                at = end;
            }
        } catch (ArrayIndexOutOfBoundsException corrupt) {
            return true;
        }
        return at != to || (hasHeaders && Swar.indexOf(bytes, from, to, SCHEMA_HEADER) >= 0);
    }

    private static int afterNumber(byte[] bytes, int at) {
        if (bytes[at] >= 0) {
            return at + 1;
        }
        int last = at + 1;
        while (bytes[last] < 0) {
            last++;
        }
        return last + 1;
    }

    /** Reads a zigzag varint; the -1 of null becomes 0. */
    private static int length(byte[] bytes, int at) {
        int bits = bytes[at] & 0x7f;
        for (int i = 0; bytes[at + i] < 0; i++) {
            bits |= (bytes[at + i + 1] & 0x7f) << (7 * (i + 1));
        }
        return bits >>> 1;
    }
}
