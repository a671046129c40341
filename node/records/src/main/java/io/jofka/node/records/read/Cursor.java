package io.jofka.node.records.read;

import io.jofka.node.common.UuidBytes;
import io.jofka.node.rest.data.exchange.PackedPositions;
import io.jofka.node.rest.data.exchange.TokenCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The complete state of a reader of one or more topics, encoded as text that any node can read. The text is validated
 * (format, CRC) but not signed, because a cursor gives no more access than plain offsets.
 *
 * @param rotation index of the position to read first; advances with every page, so that no partition starves
 */
record Cursor(int rotation, List<TopicPositions> topics) {
    private static final byte KIND = 1;
    private static final int WHOLE = 1;
    private static final int PACKED = 2;
    private static final int MAX_POSITIONS = 20_000;

    Cursor {
        topics = List.copyOf(topics);
    }

    /**
     * Positions in one topic.
     *
     * @param whole whether partitions added later are included, from their start
     */
    record TopicPositions(UUID topicId, boolean whole, List<PartitionOffset> positions) {
        TopicPositions {
            positions = List.copyOf(positions);
        }
    }

    record PartitionOffset(int partition, long offset) {}

    String encode() {
        int positions = topics.stream().mapToInt(t -> t.positions().size()).sum();
        ByteBuffer out = ByteBuffer.allocate(16 + topics.size() * 64 + PackedPositions.maxBytes(positions));
        out.put(KIND);
        TokenCodec.putVarlong(out, rotation);
        TokenCodec.putVarlong(out, topics.size());
        for (TopicPositions topic : topics) {
            UuidBytes.put(out, topic.topicId());
            // positions of a whole topic are sorted by partition
            boolean packed = topic.whole() && topic.positions().size() >= PackedPositions.MIN;
            out.put((byte) ((topic.whole() ? WHOLE : 0) | (packed ? PACKED : 0)));
            if (packed) {
                PackedPositions all = new PackedPositions(topic.positions().size());
                topic.positions().forEach(at -> all.add(at.partition(), 0, at.offset()));
                all.write(out);
            } else {
                TokenCodec.putVarlong(out, topic.positions().size());
                for (PartitionOffset at : topic.positions()) {
                    TokenCodec.putVarlong(out, at.partition());
                    TokenCodec.putVarlong(out, at.offset());
                }
            }
        }
        return TokenCodec.encode(out);
    }

    /** Empty if the text is not a valid cursor. */
    static Optional<Cursor> decode(String text) {
        return TokenCodec.read(text, KIND, Cursor::read);
    }

    private static Cursor read(ByteBuffer in) {
        int rotation = TokenCodec.readVarint(in);
        int topics = TokenCodec.readVarint(in);
        List<TopicPositions> all = new ArrayList<>();
        int left = MAX_POSITIONS;
        for (int i = 0; i < topics; i++) {
            UUID id = UuidBytes.get(in);
            byte flags = in.get();
            if (flags < 0 || flags > (WHOLE | PACKED)) {
                throw new IllegalArgumentException("not a valid cursor");
            }
            List<PartitionOffset> list = (flags & PACKED) == 0 ? plain(in, left) : packed(in, left);
            left -= list.size();
            all.add(new TopicPositions(id, (flags & WHOLE) != 0, list));
        }
        return new Cursor(rotation, all);
    }

    private static List<PartitionOffset> plain(ByteBuffer in, int max) {
        int positions = TokenCodec.readVarint(in);
        if (positions > max) {
            throw new IllegalArgumentException("not a valid cursor");
        }
        List<PartitionOffset> list = new ArrayList<>();
        for (int i = 0; i < positions; i++) {
            list.add(new PartitionOffset(TokenCodec.readVarint(in), TokenCodec.readVarlong(in)));
        }
        return list;
    }

    private static List<PartitionOffset> packed(ByteBuffer in, int max) {
        PackedPositions positions = PackedPositions.read(in, max);
        List<PartitionOffset> list = new ArrayList<>(positions.size());
        for (int i = 0; i < positions.size(); i++) {
            list.add(new PartitionOffset(positions.partition(i), positions.offset(i)));
        }
        return list;
    }
}
