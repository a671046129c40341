package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;
import io.jofka.node.rest.data.exchange.DataContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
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

    /** Why no typed key can match, for a key that was given as text. */
    Optional<String> mismatch(DataContext context, String topic) {
        return encodings.length == 1 ? context.schemas().keyMismatch(topic) : Optional.empty();
    }

    static StoredKey ofBytes(byte[] key) {
        return new StoredKey(key);
    }

    /** @param key text, or JSON if it has a schema */
    static StoredKey of(DataContext context, String topic, String key) {
        return new StoredKey(Stream.concat(
                        context.schemas().keyEncodings(topic, key).stream(),
                        Stream.of(key.getBytes(StandardCharsets.UTF_8)))
                .toArray(byte[][]::new));
    }

    @Override
    public boolean beginBatch(BatchReader.Records records) {
        return BatchPrefilter.contains(records, (bytes, key, keyEnd, _, _, _) -> matchesAny(bytes, key, keyEnd - key));
    }

    private boolean matchesAny(byte[] bytes, int from, int length) {
        for (int i = 0; i < encodings.length; i++) {
            if (matches(i, bytes, from, length)) {
                return true;
            }
        }
        return false;
    }

    @Override
    @SuppressWarnings("ByteBufferBackingArray") // adds the array offset
    public boolean accepts(int partition, BatchReader.Records record) {
        ByteBuffer data = record.data();
        int from = data.arrayOffset() + record.keyStart();
        for (int i = 0; i < encodings.length; i++) {
            if (matches(i, data.array(), from, record.keyLength()) && hasSameFraming(i, record)) {
                return true;
            }
        }
        return false;
    }

    private boolean matches(int encoding, byte[] bytes, int from, int length) {
        byte[] key = encodings[encoding];
        int object = objectStarts[encoding];
        if (object >= 0) {
            return length > object
                    && Arrays.equals(bytes, from, from + object, key, 0, object)
                    && json.matches(bytes, from + object, from + length);
        }
        // The last byte tells most keys apart.
        return length == key.length
                && (length == 0 || bytes[from + length - 1] == key[length - 1])
                && Arrays.equals(bytes, from, from + length, key, 0, length);
    }

    /** The text "2" has the same bytes as the Avro number 25 whose schema id is in a header. */
    private boolean hasSameFraming(int encoding, BatchReader.Records record) {
        byte[] key = encodings[encoding];
        boolean hasHeader = record.hasHeader(SCHEMA_HEADER);
        return encoding == encodings.length - 1
                ? encoding == 0 || !hasHeader
                : hasHeader || (key.length >= PREFIX_BYTES && (key[0] & ~1) == 0);
    }
}
