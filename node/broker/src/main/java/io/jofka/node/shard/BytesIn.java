package io.jofka.node.shard;

import io.jofka.node.common.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Reads data of {@link BytesOut}. Throws {@link UnreadableData} on invalid data, and never allocates more
 * memory than the data can fill.
 */
public final class BytesIn {
    private final byte[] bytes;
    private int position;

    public BytesIn(byte[] bytes) {
        this.bytes = bytes;
    }

    public int raw() {
        if (position == bytes.length) {
            throw new UnreadableData("The data is truncated after " + bytes.length + " bytes");
        }
        return bytes[position++] & 0xff;
    }

    public long number() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = raw();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new UnreadableData("The data has an unterminated number at byte " + position);
    }

    /** Reads a last field that earlier versions did not write; see {@link BytesOut#appended}. */
    public OptionalLong appended() {
        return position == bytes.length ? OptionalLong.empty() : OptionalLong.of(number());
    }

    /** Whether fields follow that earlier versions did not write. */
    public boolean hasMore() {
        return position < bytes.length;
    }

    public int integer() {
        long value = number();
        if (value != (int) value) {
            throw new UnreadableData("The data has the number " + value + ", which is too large");
        }
        return (int) value;
    }

    public boolean flag() {
        return raw() != 0;
    }

    public long fixed() {
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = value << 8 | raw();
        }
        return value;
    }

    public UUID uuid() {
        return new UUID(fixed(), fixed());
    }

    public String text() {
        int length = length();
        position += length;
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    public ImmutableBytes bytes() {
        int length = length();
        position += length;
        return ImmutableBytes.wrap(Arrays.copyOfRange(bytes, position - length, position));
    }

    /** Every element takes at least one byte, so a length above the remaining bytes means damaged data. */
    private int length() {
        int length = integer();
        if (length < 0 || length > bytes.length - position) {
            throw new UnreadableData(
                    "The data has the invalid length " + length + " at byte " + position + " of " + bytes.length);
        }
        return length;
    }

    public Optional<String> optionalText() {
        return flag() ? Optional.of(text()) : Optional.empty();
    }

    public OptionalInt optionalInt() {
        return flag() ? OptionalInt.of(integer()) : OptionalInt.empty();
    }

    public <E> List<E> list(Function<BytesIn, E> read) {
        int length = length();
        List<E> elements = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            elements.add(read.apply(this));
        }
        return List.copyOf(elements);
    }

    public List<String> texts() {
        return list(BytesIn::text);
    }

    public TopicPartition partition() {
        return partition(uuid());
    }

    private TopicPartition partition(UUID topic) {
        int number = integer();
        if (number < 0) {
            throw new UnreadableData("The data has the invalid partition " + number);
        }
        return new TopicPartition(topic, number);
    }

    public PartitionSet partitions() {
        List<TopicPartition> all = new ArrayList<>();
        for (int topics = length(); topics > 0; topics--) {
            UUID topic = uuid();
            for (int numbers = length(); numbers > 0; numbers--) {
                all.add(partition(topic));
            }
        }
        return PartitionSet.of(all);
    }

    /** Reads the code of one of these values. */
    public <E> E oneOf(E[] values, ToIntFunction<E> codes) {
        int code = raw();
        return Arrays.stream(values)
                .filter(value -> codes.applyAsInt(value) == code)
                .findFirst()
                .orElseThrow(
                        () -> new UnreadableData("The data has the unknown code " + code + " at byte " + position));
    }
}
