package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.data.exchange.DataContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/** Recognizes a key by its stored bytes, without decoding any record. */
final class StoredKey implements RecordFilter {
    static final byte[] SCHEMA_HEADER = "__key_schema_id".getBytes(StandardCharsets.UTF_8);
    private static final int PREFIX_BYTES = 5;

    /** The bytes for each version of the key's schema, newest first, and last those without a schema. */
    final byte[][] encodings;

    private StoredKey(byte[]... encodings) {
        this.encodings = encodings;
    }

    static StoredKey ofBytes(byte[] key) {
        return new StoredKey(key);
    }

    /** @param key text, or JSON if it has a schema */
    static StoredKey of(DataContext context, String topic, String key) {
        return new StoredKey(Stream.concat(
                        context.schemas().keyEncodings(topic, key, RecordWriter.mayDescribe()).stream(),
                        Stream.of(key.getBytes(StandardCharsets.UTF_8)))
                .toArray(byte[][]::new));
    }

    @Override
    @SuppressWarnings("ByteBufferBackingArray") // adds the array offset
    public boolean accepts(int partition, BatchReader.Records record) {
        ByteBuffer data = record.data();
        int from = data.arrayOffset() + record.keyStart();
        for (int i = 0; i < encodings.length; i++) {
            byte[] key = encodings[i];
            if (key.length == record.keyLength()
                    && Arrays.equals(data.array(), from, from + key.length, key, 0, key.length)
                    && meansTheSame(i, record)) {
                return true;
            }
        }
        return false;
    }

    /** The text "2" has the same bytes as the Avro number 25 whose schema id is in a header. */
    private boolean meansTheSame(int encoding, BatchReader.Records record) {
        byte[] key = encodings[encoding];
        boolean hasHeader = record.hasHeader(SCHEMA_HEADER);
        return encoding == encodings.length - 1
                ? encoding == 0 || !hasHeader
                : hasHeader || (key.length >= PREFIX_BYTES && (key[0] & ~1) == 0);
    }
}
