package io.jofka.sdk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Adds the id of a registered schema before the bytes of another serde, and removes it again, as Confluent's serializers do. The
 * other serde comes from your Avro, Protobuf or JSON library.
 */
public final class SchemaSerde<T> implements Serde<T> {
    static final int ID_BYTES = 5;
    static final int GUID_BYTES = 17;
    private static final int MAX_VARINT_BYTES = 5;

    private final byte[] prefix;
    private final Serde<T> writer;
    private final Function<ByteBuffer, T> reader;

    private SchemaSerde(int id, byte[] position, Serde<T> writer, Function<ByteBuffer, T> reader) {
        this.prefix = ByteBuffer.allocate(ID_BYTES + position.length)
                .put((byte) 0)
                .putInt(id)
                .put(position)
                .array();
        this.writer = writer;
        this.reader = reader;
    }

    /** For JSON Schema. Reads data of any version. */
    public static <T> Serde<T> json(int id, Serde<T> data) {
        return new SchemaSerde<>(id, new byte[0], data, bytes -> data.fromBytes(skipId(bytes)));
    }

    /**
     * For Avro, which can be read only with the schema that wrote it.
     *
     * @param byId returns the serde for a schema id; called once for each id
     */
    public static <T> Serde<T> avro(int id, Function<Integer, Serde<T>> byId) {
        Map<Integer, Serde<T>> known = new ConcurrentHashMap<>();
        return new SchemaSerde<>(id, new byte[0], known.computeIfAbsent(id, byId), bytes -> {
            if (bytes.remaining() < ID_BYTES || bytes.get() != 0) {
                throw new IllegalArgumentException("the data does not start with a schema id");
            }
            return known.computeIfAbsent(bytes.getInt(), byId).fromBytes(bytes);
        });
    }

    /**
     * For Protobuf. Reads data of any version that has the message at the same position.
     *
     * @param position index of the message in its file, followed by those of nested messages; none for the first message
     */
    public static <T> Serde<T> protobuf(int id, Serde<T> data, int... position) {
        byte[] expected = encoded(position);
        return new SchemaSerde<>(id, expected, data, bytes -> {
            skipId(bytes);
            for (byte next : expected) {
                if (!bytes.hasRemaining() || bytes.get() != next) {
                    throw new IllegalArgumentException("the data names another Protobuf message, or none");
                }
            }
            return data.fromBytes(bytes);
        });
    }

    /** Zigzag varints, the count first. A single 0 stands for the first message. */
    private static byte[] encoded(int[] position) {
        if (Arrays.stream(position).anyMatch(index -> index < 0)) {
            throw new IllegalArgumentException("the position of a message must not be negative");
        }
        int[] indexes = Arrays.equals(position, new int[1]) ? new int[0] : position;
        ByteBuffer out = ByteBuffer.allocate(MAX_VARINT_BYTES * (indexes.length + 1));
        IntStream.concat(IntStream.of(indexes.length), IntStream.of(indexes)).forEach(number -> {
            long left = 2L * number;
            for (; left > 0x7f; left >>= 7) {
                out.put((byte) (left | 0x80));
            }
            out.put((byte) left);
        });
        return Arrays.copyOf(out.array(), out.position());
    }

    private static ByteBuffer skipId(ByteBuffer bytes) {
        int size = prefixBytes(bytes);
        if (size == 0) {
            throw new IllegalArgumentException("the data does not start with a schema id");
        }
        return bytes.position(bytes.position() + size);
    }

    /** The size of the id or GUID at the start of the bytes; 0 if there is none. */
    static int prefixBytes(ByteBuffer bytes) {
        int first = bytes.hasRemaining() ? bytes.get(bytes.position()) : -1;
        int size = first == 0 ? ID_BYTES : first == 1 ? GUID_BYTES : 0;
        return size <= bytes.remaining() ? size : 0;
    }

    @Override
    public Form form() {
        return Form.SCHEMA_ID;
    }

    @Override
    public byte[] toBytes(T value) {
        byte[] data = writer.toBytes(value);
        return ByteBuffer.allocate(prefix.length + data.length)
                .put(prefix)
                .put(data)
                .array();
    }

    @Override
    public T fromBytes(ByteBuffer bytes) {
        return reader.apply(bytes.duplicate());
    }
}
