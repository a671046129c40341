package io.jofka.sdk;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.model.ConvertedRecord;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.error.UnreadableRecord;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.mapping.UnmappableClass;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Turns stored records into those of the application: runs the interceptors, has schemas decoded, and deserializes. Thread-safe. */
record RecordReader<K, V>(SchemaConversions schemas, List<Interceptor> interceptors, Serde<K> keys, Serde<V> values) {
    private static final String KEY_ID = "__key_schema_id";
    private static final String VALUE_ID = "__value_schema_id";
    private static final int MAX_CAUSES = 20;

    /** A record after the interceptors. */
    private record Parts(@Nullable ByteBuffer key, @Nullable ByteBuffer value, List<Header> headers) {}

    /** The bytes of plain JSON, with the names of a version, or else of the record's own. */
    private record PlainBytes(@Nullable String readerVersion) implements Serde<byte[]> {
        @Override
        public Form form() {
            return Form.TEXT;
        }

        @Override
        public byte[] toBytes(byte[] value) {
            return value;
        }

        @Override
        public byte[] fromBytes(ByteBuffer bytes) {
            return Serde.bytes().fromBytes(bytes);
        }
    }

    /** See {@link JofkaClient#decode}. */
    static List<ConsumerRecord<byte[], byte[]>> decode(
            SchemaConversions schemas,
            List<ConsumerRecord<byte[], byte[]>> stored,
            @Nullable String readerVersion,
            BiConsumer<ConsumerRecord<byte[], byte[]>, String> onError) {
        Serde<byte[]> serde = new PlainBytes(readerVersion);
        var batch = new RecordReader<>(schemas, List.of(), serde, serde)
                .batch(stored.stream().map(RecordReader::fetched).toList());
        List<ConsumerRecord<byte[], byte[]>> plain = new ArrayList<>(stored);
        for (int i = 0; i < plain.size(); i++) {
            try {
                plain.set(i, batch.read(i));
            } catch (DataException e) {
                onError.accept(
                        plain.get(i), e.unreadableRecord().orElseThrow(() -> e).reason());
            }
        }
        return plain;
    }

    static FetchedRecord fetched(ConsumerRecord<byte[], byte[]> record) {
        return new FetchedRecord(
                new PartitionName(record.topic(), record.partition()),
                new LogRecord(
                        record.offset(),
                        record.timestampMs(),
                        buffer(record.key()),
                        buffer(record.value()),
                        record.headers().stream()
                                .map(header -> new RecordHeader(header.name(), buffer(header.value())))
                                .toList()));
    }

    Batch batch(List<FetchedRecord> records) {
        return new Batch(records);
    }

    /** Records that are read in order, so that one request decodes many. Not thread-safe. */
    final class Batch {
        private final List<FetchedRecord> records;
        private final Map<Integer, Parts> ahead = new HashMap<>();
        private final Map<Integer, ConvertedRecord> decoded = new HashMap<>();

        private Batch(List<FetchedRecord> records) {
            this.records = records;
        }

        /**
         * @throws DataException with an unreadable record if the record is at fault
         * @throws JofkaException otherwise if a request has failed, which says nothing about the record
         */
        ConsumerRecord<K, V> read(int index) {
            FetchedRecord stored = records.get(index);
            Parts known = ahead.isEmpty() ? null : ahead.remove(index);
            Parts parts = known == null ? runInterceptors(stored) : known;
            Serde<K> keySerde = keys;
            Serde<V> valueSerde = values;
            if (needsDecoding(parts) || needsDefaults(stored.partition().topic(), parts)) {
                if (!decoded.containsKey(index)) {
                    decodeFrom(index, parts);
                }
                ConvertedRecord result = Objects.requireNonNull(decoded.remove(index));
                parts = plain(stored, parts, result);
                keySerde = strict(keys, result.keyFit());
                valueSerde = strict(values, result.valueFit());
            }
            K key = deserialize(stored, keySerde, parts.key(), parts.headers(), KEY_ID);
            V value = deserialize(stored, valueSerde, parts.value(), parts.headers(), VALUE_ID);
            List<Header> headers = parts.headers();
            headers = keys.form() == Serde.Form.SCHEMA_ID ? without(headers, KEY_ID) : headers;
            headers = values.form() == Serde.Form.SCHEMA_ID ? without(headers, VALUE_ID) : headers;
            return record(stored, key, value, headers);
        }

        private void decodeFrom(int first, Parts parts) {
            String topic = records.get(first).partition().topic();
            List<Integer> indexes = new ArrayList<>(List.of(first));
            List<Map<String, Object>> request = new ArrayList<>(List.of(members(topic, parts)));
            long bytes = size(parts);
            for (int i = first + 1; i < records.size() && indexes.size() < SchemaConversions.MAX_RECORDS; i++) {
                Parts next = records.get(i).partition().topic().equals(topic) ? peek(i) : null;
                bytes += next == null ? 0 : size(next);
                if (next == null || bytes > SchemaConversions.MAX_BYTES) {
                    break;
                }
                if (needsDecoding(next) || needsDefaults(topic, next)) {
                    indexes.add(i);
                    request.add(members(topic, next));
                }
            }
            Map<String, Object> body = SchemaConversions.body(request, keys, values, false);
            List<ConvertedRecord> results =
                    schemas.decode(topic, body, values instanceof PlainBytes(String version) ? version : null);
            for (int i = 0; i < Math.min(results.size(), indexes.size()); i++) {
                decoded.put(indexes.get(i), results.get(i));
            }
        }

        /** Null if an interceptor fails, which it does again when the record is read. */
        private @Nullable Parts peek(int index) {
            try {
                return ahead.computeIfAbsent(index, _ -> runInterceptors(records.get(index)));
            } catch (RuntimeException _) {
                return null;
            }
        }
    }

    private static <T> Serde<T> strict(Serde<T> serde, @Nullable String fit) {
        return fit != null && serde instanceof JsonMapping<T> mapping ? mapping.strict(fit.equals("exact")) : serde;
    }

    /** Whether a record that the classes cannot hold is valid by its schema, so that they are at fault. */
    boolean isValidBySchema(FetchedRecord stored) {
        try {
            Parts parts = runInterceptors(stored);
            if (!mapsObjects() || !needsDecoding(parts)) {
                return false;
            }
            new RecordReader<>(
                            schemas,
                            interceptors,
                            withoutClass(keys, parts.key(), parts, KEY_ID),
                            withoutClass(values, parts.value(), parts, VALUE_ID))
                    .batch(List.of(stored))
                    .read(0);
            return true;
        } catch (JofkaException failure) {
            return !isUnreadable(failure);
        }
    }

    private static Serde<?> withoutClass(Serde<?> serde, @Nullable ByteBuffer data, Parts parts, String id) {
        return needsDecoding(serde, data, parts.headers(), id) ? Serde.text() : serde;
    }

    boolean mapsObjects() {
        return keys instanceof JsonMapping || values instanceof JsonMapping;
    }

    private Parts runInterceptors(FetchedRecord stored) {
        LogRecord read = stored.record();
        if (interceptors.isEmpty()) {
            return new Parts(read.key(), read.value(), headers(read.headers()));
        }
        ConsumerRecord<byte[], byte[]> raw = asBytes(stored);
        for (Interceptor interceptor : interceptors) {
            raw = interceptor.afterRead(raw);
        }
        return new Parts(buffer(raw.key()), buffer(raw.value()), raw.headers());
    }

    static ConsumerRecord<byte[], byte[]> asBytes(FetchedRecord stored) {
        LogRecord read = stored.record();
        return record(stored, bytes(read.key()), bytes(read.value()), headers(read.headers()));
    }

    /** A value from before its topic became typed gets the defaults and names of later versions too. */
    private boolean needsDefaults(String topic, Parts parts) {
        return values instanceof JsonMapping<V> mapping
                && parts.value() != null
                && (last(parts.headers(), DeadLetters.ORIGIN) != null || schemas.isTypedForReader(topic))
                && mapping.lacksMember(parts.value());
    }

    private boolean needsDecoding(Parts parts) {
        return needsDecoding(keys, parts.key(), parts.headers(), KEY_ID)
                || needsDecoding(values, parts.value(), parts.headers(), VALUE_ID);
    }

    private static boolean needsDecoding(Serde<?> serde, @Nullable ByteBuffer data, List<Header> headers, String id) {
        return data != null
                && serde.form().isPlain()
                && (SchemaSerde.prefixBytes(data) > 0 || last(headers, id) != null);
    }

    private Map<String, Object> members(String topic, Parts parts) {
        Map<String, Object> members = new HashMap<>();
        if (needsDecoding(keys, parts.key(), parts.headers(), KEY_ID)) {
            members.put("keyBase64", base64(bytes(parts.key())));
        }
        if (needsDecoding(values, parts.value(), parts.headers(), VALUE_ID) || needsDefaults(topic, parts)) {
            members.put("valueBase64", base64(bytes(parts.value())));
        }
        members.put(
                "headers",
                parts.headers().stream()
                        .filter(header -> header.value() != null
                                && List.of(KEY_ID, VALUE_ID, DeadLetters.ORIGIN).contains(header.name()))
                        .map(header -> Map.of("name", header.name(), "valueBase64", base64(header.value())))
                        .distinct()
                        .toList());
        return members;
    }

    /** With the header of its schema, plain JSON that is sent again would be taken for encoded data. */
    private Parts plain(FetchedRecord stored, Parts parts, ConvertedRecord decoded) {
        if (decoded.error() != null) {
            throw unreadable(stored, "Cannot deserialize the record", decoded.error(), null);
        }
        String key = decoded.keyJson();
        String value = decoded.valueJson();
        if (key != null && keys.form() == Serde.Form.TEXT && Json.value(key) instanceof String text) {
            key = text;
        }
        List<Header> headers = key == null ? parts.headers() : without(parts.headers(), KEY_ID);
        return new Parts(
                key == null ? parts.key() : StandardCharsets.UTF_8.encode(key),
                value == null ? parts.value() : StandardCharsets.UTF_8.encode(value),
                value == null ? headers : without(headers, VALUE_ID));
    }

    private <T> @Nullable T deserialize(
            FetchedRecord stored, Serde<T> serde, @Nullable ByteBuffer data, List<Header> headers, String id) {
        if (data == null) {
            return null;
        }
        try {
            return serde.fromBytes(
                    serde.form() == Serde.Form.SCHEMA_ID ? withIdFirst(data, last(headers, id)) : data.duplicate());
        } catch (RuntimeException | StackOverflowError e) {
            throwIfRecordIsNotAtFault(e);
            String what = "Cannot deserialize the " + (id.equals(KEY_ID) ? "key" : "value");
            throw unreadable(stored, what, e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
    }

    /** Brings all forms that a typed topic accepts to one: byte 0, the id, and the data. */
    private ByteBuffer withIdFirst(ByteBuffer data, byte @Nullable [] header) {
        ByteBuffer whole = header == null
                ? data.duplicate()
                : ByteBuffer.allocate(header.length + data.remaining())
                        .put(header)
                        .put(data.duplicate())
                        .flip();
        if (SchemaSerde.prefixBytes(whole) != SchemaSerde.GUID_BYTES) {
            return whole;
        }
        whole.get();
        int id = schemas.idOf(new UUID(whole.getLong(), whole.getLong()));
        return ByteBuffer.allocate(SchemaSerde.ID_BYTES + whole.remaining())
                .put((byte) 0)
                .putInt(id)
                .put(whole)
                .flip();
    }

    /** A serde may look its schema up, at a node or elsewhere. Only an unknown schema is the fault of the record. */
    private static void throwIfRecordIsNotAtFault(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (cause instanceof UnmappableClass) {
                throw new DataException("The serde cannot map its class: " + cause.getMessage(), cause);
            }
            boolean isUnknown = cause instanceof ProblemException problem
                    && problem.problem().status() == 404;
            if (cause instanceof JofkaException request && !(cause instanceof DataException) && !isUnknown) {
                throw request;
            }
            if (cause instanceof SocketException
                    || cause instanceof InterruptedIOException
                    || cause instanceof UnknownHostException
                    || cause.getClass().getName().startsWith("java.net.http.")) {
                throw new UnreachableException("A serde cannot reach a server: " + cause, failure);
            }
        }
    }

    private static DataException unreadable(
            FetchedRecord stored, String what, String reason, @Nullable Throwable cause) {
        LogRecord record = stored.record();
        return new DataException(
                what + " at offset " + record.offset() + " of " + stored.partition() + ": " + reason,
                new UnreadableRecord(
                        stored.partition().topic(),
                        stored.partition().partition(),
                        record.offset(),
                        bytes(record.key()),
                        bytes(record.value()),
                        reason),
                cause);
    }

    /** Whether {@link RecordReader.Batch#read} has failed because of the record. */
    static boolean isUnreadable(Throwable failure) {
        return failure instanceof DataException data && data.unreadableRecord().isPresent();
    }

    private static <A, B> ConsumerRecord<A, B> record(
            FetchedRecord stored, @Nullable A key, @Nullable B value, List<Header> headers) {
        return new ConsumerRecord<>(
                stored.partition().topic(),
                stored.partition().partition(),
                stored.record().offset(),
                stored.record().timestampMs(),
                key,
                value,
                headers);
    }

    private static List<Header> headers(List<RecordHeader> headers) {
        if (headers.isEmpty()) {
            return List.of();
        }
        List<Header> all = new ArrayList<>(headers.size());
        headers.forEach(header -> all.add(new Header(header.name(), bytes(header.value()))));
        return all;
    }

    private static byte @Nullable [] last(List<Header> headers, String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).name().equals(name)) {
                return headers.get(i).value();
            }
        }
        return null;
    }

    private static List<Header> without(List<Header> headers, String name) {
        return last(headers, name) == null
                ? headers
                : headers.stream().filter(header -> !header.name().equals(name)).toList();
    }

    private static long size(Parts parts) {
        return (parts.key() == null ? 0L : parts.key().remaining())
                + (parts.value() == null ? 0 : parts.value().remaining());
    }

    private static String base64(byte @Nullable [] bytes) {
        return bytes == null ? "" : Base64.getEncoder().encodeToString(bytes);
    }

    private static @Nullable ByteBuffer buffer(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
