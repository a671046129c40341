package io.jofka.node.records.search;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.Position;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.PackedPositions;
import io.jofka.node.rest.data.exchange.TokenCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The state of a search with bounds, as text that any node can read. Other searches use the cursors of plain reads.
 *
 * @param numbers what the kind of search has to remember besides its positions
 * @param positions sorted by partition
 */
record SearchCursor(List<Long> numbers, List<Position> positions) {
    static final byte OLDEST_FIRST = 16;
    static final byte NEWEST_FIRST = 17;
    static final byte LATEST = 18;
    private static final int NUMBERS = 2;

    String encode(byte kind, TopicImage topic) {
        ByteBuffer out = ByteBuffer.allocate(64 + 2 * PackedPositions.maxBytes(positions.size()))
                .put(kind);
        UuidBytes.put(out, topic.id());
        numbers.forEach(out::putLong);
        write(out, Position::next);
        write(out, Position::bound);
        return TokenCodec.encode(out);
    }

    private void write(ByteBuffer out, ToLongFunction<Position> offset) {
        PackedPositions packed = new PackedPositions(positions.size());
        positions.forEach(position -> packed.add(position.partition().partition(), 0, offset.applyAsLong(position)));
        packed.write(out);
    }

    /** Empty if the text is not a cursor of this kind. Throws a problem if it belongs to another topic. */
    static Optional<SearchCursor> decode(String text, byte kind, TopicImage topic) {
        return TokenCodec.read(text, kind, in -> {
            if (!UuidBytes.get(in).equals(topic.id())) {
                throw ProblemException.parameter("cursor", "The cursor belongs to another topic, or to a deleted one.");
            }
            List<Long> numbers = Stream.generate(in::getLong).limit(NUMBERS).toList();
            PackedPositions next = PackedPositions.read(in, topic.partitions().size());
            PackedPositions bounds = PackedPositions.read(in, topic.partitions().size());
            List<Position> positions = new ArrayList<>();
            for (int i = 0; i < next.size(); i++) {
                if (i >= bounds.size() || topic.partition(next.partition(i)).isEmpty()) {
                    throw new IllegalArgumentException("not a valid cursor");
                }
                positions.add(
                        new Position(topic.name(), new TopicPartition(topic.id(), next.partition(i)), next.offset(i)));
                positions.getLast().bound(bounds.offset(i));
            }
            return new SearchCursor(numbers, positions);
        });
    }
}
