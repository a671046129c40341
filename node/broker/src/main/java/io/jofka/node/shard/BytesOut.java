package io.jofka.node.shard;

import io.jofka.node.common.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Writes data for {@link BytesIn}: numbers of variable length, texts and lists after their length. */
public final class BytesOut {
    private byte[] bytes = new byte[128];
    private int size;

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    public BytesOut raw(int value) {
        if (size == bytes.length) {
            bytes = Arrays.copyOf(bytes, size * 2);
        }
        bytes[size++] = (byte) value;
        return this;
    }

    /** Zigzag encoding: small numbers take few bytes, negative ones too. */
    public BytesOut number(long value) {
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7fL) != 0) {
            raw((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        return raw((int) rest);
    }

    /** Writes a last field only if it has a value: data without it stays as earlier versions wrote it. */
    public BytesOut appended(OptionalLong value) {
        value.ifPresent(this::number);
        return this;
    }

    public BytesOut flag(boolean value) {
        return raw(value ? 1 : 0);
    }

    public BytesOut fixed(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            raw((int) (value >>> shift));
        }
        return this;
    }

    public BytesOut uuid(UUID id) {
        return fixed(id.getMostSignificantBits()).fixed(id.getLeastSignificantBits());
    }

    public BytesOut text(String text) {
        return array(text.getBytes(StandardCharsets.UTF_8));
    }

    public BytesOut bytes(ImmutableBytes content) {
        return array(content.content());
    }

    private BytesOut array(byte[] content) {
        number(content.length);
        if (bytes.length - size < content.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(size, content.length)));
        }
        System.arraycopy(content, 0, bytes, size, content.length);
        size += content.length;
        return this;
    }

    public BytesOut optionalText(Optional<String> text) {
        flag(text.isPresent());
        text.ifPresent(this::text);
        return this;
    }

    public BytesOut optionalInt(OptionalInt value) {
        flag(value.isPresent());
        value.ifPresent(this::number);
        return this;
    }

    public <E> BytesOut list(Collection<E> elements, BiConsumer<BytesOut, E> write) {
        number(elements.size());
        elements.forEach(element -> write.accept(this, element));
        return this;
    }

    public BytesOut texts(List<String> texts) {
        return list(texts, BytesOut::text);
    }

    public BytesOut partition(TopicPartition partition) {
        return uuid(partition.topicId()).number(partition.partition());
    }

    /** Grouped by topic, so that each topic id is written once. */
    public BytesOut partitions(PartitionSet partitions) {
        Map<UUID, List<Integer>> topics = partitions.byTopic();
        number(topics.size());
        topics.forEach((topic, numbers) -> uuid(topic).list(numbers, (out, number) -> out.number(number)));
        return this;
    }
}
