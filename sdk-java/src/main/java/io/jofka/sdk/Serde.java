package io.jofka.sdk;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Converts keys or values to bytes and back. Null values are never passed to it. Must be thread-safe. Exceptions reach
 * the caller as the cause of a {@link io.jofka.sdk.error.DataException}.
 *
 * <p>{@link #text} and {@link #json} also work with typed topics: the nodes encode and decode them.
 */
public interface Serde<T> {
    byte[] toBytes(T value);

    /** Reads {@code bytes} from position to limit. The buffer is valid only during the call. */
    T fromBytes(ByteBuffer bytes);

    /** What the bytes of a serde are, which decides what happens to them in a typed topic. */
    enum Form {
        /** They are stored and read as they are. */
        BYTES,
        /** UTF-8 text. In a typed topic, a value is plain JSON, and so is a key, except that a string has no quotes. */
        TEXT,
        /** JSON in UTF-8, which the nodes encode and decode. */
        JSON,
        /** Byte 0, a schema id and the data. An id in a header and a GUID are brought to this form before they are read. */
        SCHEMA_ID;

        boolean isPlain() {
            return this == TEXT || this == JSON;
        }
    }

    default Form form() {
        return Form.BYTES;
    }

    /**
     * Objects as JSON, with the library that the application has: Jackson, or JSON-B if there is no Jackson or the class has
     * annotations of JSON-B. Unknown members are ignored, nulls are written, times are ISO 8601 and bytes are base64.
     *
     * @throws IllegalStateException if the application has neither
     * @throws IllegalArgumentException if JSON-B cannot map the class
     */
    static <T> Serde<T> json(Class<T> type) {
        return JsonMapping.of(type);
    }

    /** Like {@link #json(Class)}, for a generic type such as {@code new TypeReference<Event<Order>>() {}.getType()}. */
    static <T> Serde<T> json(Type type) {
        return JsonMapping.of(type);
    }

    /**
     * Objects as JSON, with the application's own settings. In a topic without a schema, whatever the mapper reads is accepted.
     *
     * @param mapper a {@code Jsonb}, or an {@code ObjectMapper} of Jackson 2 or 3
     */
    static <T> Serde<T> json(Object mapper, Class<T> type) {
        return JsonMapping.of(mapper, type);
    }

    /** Like {@link #json(Object, Class)}, for a generic type. */
    static <T> Serde<T> json(Object mapper, Type type) {
        return JsonMapping.of(mapper, type);
    }

    /**
     * Names the version of the topic's subject that the class of {@link #json} describes. Records are written with exactly this
     * version, and read with its field names.
     *
     * @throws UnsupportedOperationException for other serdes
     */
    default Serde<T> withSchemaVersion(int version) {
        throw new UnsupportedOperationException("Only Serde.json takes the version of a schema.");
    }

    /** UTF-8 text. */
    static Serde<String> text() {
        return new Serde<>() {
            @Override
            public Form form() {
                return Form.TEXT;
            }

            @Override
            public byte[] toBytes(String value) {
                return value.getBytes(StandardCharsets.UTF_8);
            }

            @Override
            public String fromBytes(ByteBuffer bytes) {
                return bytes.hasArray()
                        ? new String(
                                bytes.array(),
                                bytes.arrayOffset() + bytes.position(),
                                bytes.remaining(),
                                StandardCharsets.UTF_8)
                        : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
            }
        };
    }

    /** Whole numbers as 8 bytes, most significant first, as Kafka's {@code LongSerializer} writes them. */
    static Serde<Long> int64() {
        return new Serde<>() {
            @Override
            public byte[] toBytes(Long value) {
                byte[] bytes = new byte[Long.BYTES];
                long left = value;
                for (int i = Long.BYTES - 1; i >= 0; i--) {
                    bytes[i] = (byte) left;
                    left >>= Byte.SIZE;
                }
                return bytes;
            }

            @Override
            public Long fromBytes(ByteBuffer bytes) {
                if (bytes.remaining() != Long.BYTES) {
                    throw new IllegalArgumentException("a number has 8 bytes, not " + bytes.remaining());
                }
                return bytes.getLong(bytes.position());
            }
        };
    }

    /** Bytes without conversion. Do not modify an array until its record is acknowledged. */
    static Serde<byte[]> bytes() {
        return of(value -> value, bytes -> bytes);
    }

    /** Creates a serde from two functions. */
    static <T> Serde<T> of(Function<T, byte[]> write, Function<byte[], T> read) {
        return new Serde<>() {
            @Override
            public byte[] toBytes(T value) {
                return write.apply(value);
            }

            @Override
            public T fromBytes(ByteBuffer bytes) {
                byte[] copy = new byte[bytes.remaining()];
                bytes.get(bytes.position(), copy);
                return read.apply(copy);
            }
        };
    }
}
