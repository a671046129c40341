package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.json.Swar;
import java.nio.charset.StandardCharsets;

/** Finds text in stored values. One pass over a batch is quicker than one for each value, and rules out most batches. */
@SuppressWarnings("ByteBufferBackingArray") // adds the array offset
final class StoredText implements RecordFilter {
    static final byte[] SCHEMA_HEADER = "__value_schema_id".getBytes(StandardCharsets.UTF_8);
    private static final int NOT_FOUND = Integer.MAX_VALUE;

    /** The characters that JSON can write as a backslash and one letter, and these letters. */
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private static final String LETTERS = "\"\\/bfnrt";

    private final byte[] text;
    /**
     * The letters of the escapes that can stand for a character of the text. Looking for backslashes alone would rule out
     * few batches, because that byte also encodes the offset delta 46.
     */
    private final byte[] escapeLetters;

    /** Where the text next occurs in the batch. */
    private int next;

    private boolean hasEscapes;

    StoredText(String text) {
        this.text = text.getBytes(StandardCharsets.UTF_8);
        StringBuilder letters = new StringBuilder("u");
        text.chars()
                .distinct()
                .map(ESCAPED::indexOf)
                .filter(at -> at >= 0)
                .forEach(at -> letters.append(LETTERS.charAt(at)));
        this.escapeLetters = letters.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Never rules out a batch with a value that may have a schema or escapes, since its JSON could contain the text. */
    @Override
    public boolean beginBatch(BatchReader.Records records) {
        next = find(records, records.position());
        hasEscapes = hasEscapes(records, records.position(), records.end());
        return next != NOT_FOUND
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

    /** Whether the value may contain the text written with JSON escapes. */
    boolean hasEscapes(BatchReader.Records record) {
        return hasEscapes && hasEscapes(record, record.valueStart(), record.valueStart() + record.valueLength());
    }

    private boolean hasEscapes(BatchReader.Records records, int from, int to) {
        int base = records.data().arrayOffset();
        for (byte letter : escapeLetters) {
            if (Swar.hasEscape(records.data().array(), base + from, base + to, letter)) {
                return true;
            }
        }
        return false;
    }

    private int find(BatchReader.Records records, int from) {
        int base = records.data().arrayOffset();
        int found = Swar.indexOf(records.data().array(), base + from, base + records.end(), text);
        return found < 0 ? NOT_FOUND : found - base;
    }

    private static boolean mayHaveSchema(byte[] bytes, int value, int headers, int end) {
        return (headers > value && (bytes[value] & ~1) == 0)
                || (end - headers > SCHEMA_HEADER.length && Swar.indexOf(bytes, headers, end, SCHEMA_HEADER) >= 0);
    }
}
