package io.jofka.streams.window;

import io.jofka.sdk.Serde;
import io.jofka.streams.window.JoinBuffer.Held;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes the events of both sides as one row: the length of the first side, then both. */
public record JoinBufferSerde<V, T>(Serde<V> left, Serde<T> right) implements Serde<JoinBuffer<V, T>> {
    private static final int HEADER = 13;

    @Override
    public byte[] toBytes(JoinBuffer<V, T> sides) {
        byte[] first = write(sides.left(), left);
        byte[] second = write(sides.right(), right);
        return ByteBuffer.allocate(Integer.BYTES + first.length + second.length)
                .putInt(first.length)
                .put(first)
                .put(second)
                .array();
    }

    private static <E> byte[] write(List<Held<E>> events, Serde<E> values) {
        List<byte[]> written =
                events.stream().map(event -> values.toBytes(event.value())).toList();
        ByteBuffer bytes = ByteBuffer.allocate(
                written.stream().mapToInt(value -> HEADER + value.length).sum());
        for (int i = 0; i < written.size(); i++) {
            Held<E> event = events.get(i);
            bytes.putLong(event.timeMs()).put((byte) (event.isMatched() ? 1 : 0));
            bytes.putInt(written.get(i).length).put(written.get(i));
        }
        return bytes.array();
    }

    @Override
    public JoinBuffer<V, T> fromBytes(ByteBuffer row) {
        ByteBuffer bytes = row.slice();
        int length = bytes.getInt();
        return new JoinBuffer<>(
                read(bytes.slice(bytes.position(), length), left),
                read(bytes.slice(bytes.position() + length, bytes.remaining() - length), right));
    }

    private static <E> List<Held<E>> read(ByteBuffer bytes, Serde<E> values) {
        List<Held<E>> events = new ArrayList<>();
        while (bytes.hasRemaining()) {
            long timeMs = bytes.getLong();
            boolean isMatched = bytes.get() == 1;
            int length = bytes.getInt();
            events.add(new Held<>(timeMs, isMatched, values.fromBytes(bytes.slice(bytes.position(), length))));
            bytes.position(bytes.position() + length);
        }
        return events;
    }
}
