package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.data.exchange.DataContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes a key by its stored bytes, without decoding any record. */
final class StoredKey implements RecordFilter {
    static final byte[] SCHEMA_HEADER = "__key_schema_id".getBytes(StandardCharsets.UTF_8);
    private static final int PREFIX_BYTES = 5;
    private static final int GUID_PREFIX_BYTES = 17;

    /** The bytes for each version of the key's schema, newest first, and last those without a schema. */
    final byte[][] encodings;

    /** For each encoding, where its object starts if it is that of a JSON Schema; otherwise -1. */
    private final int[] objectStarts;

    private final JsonKey json;

    private StoredKey(byte[]... encodings) {
        this.encodings = encodings;
        this.json = new JsonKey(encodings[encodings.length - 1]);
        this.objectStarts = Stream.of(encodings)
                .mapToInt(key -> IntStream.of(0, PREFIX_BYTES, GUID_PREFIX_BYTES)
                        .filter(start -> json.matches(key, start, key.length))
                        .findFirst()
                        .orElse(-1))
                .toArray();
        objectStarts[encodings.length - 1] = -1;
    }

    /** Whether other bytes than the encodings can match, which may be in any partition. */
    boolean hasOtherSpellings() {
        return IntStream.of(objectStarts).anyMatch(start -> start >= 0);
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
            boolean isObject = objectStarts[i] >= 0;
            int exact = isObject ? objectStarts[i] : key.length;
            if ((isObject ? record.keyLength() > exact : record.keyLength() == exact)
                    && Arrays.equals(data.array(), from, from + exact, key, 0, exact)
                    && (!isObject || json.matches(data.array(), from + exact, from + record.keyLength()))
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
