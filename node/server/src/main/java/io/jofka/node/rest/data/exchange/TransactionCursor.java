package io.jofka.node.rest.data.exchange;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a REST client keeps of its transactions, so that any node can continue them: the owner of the transactional id, and
 * how many records each partition has from it. Whoever repeats a request with the same cursor sends the same sequence
 * numbers, which the partitions recognize.
 *
 * @param index a metadata index: if a topic has changed since, a repeated request could choose other partitions
 * @param sequences next sequence number of each partition with records of the transaction
 */
public record TransactionCursor(
        String transactionalId, long producerId, short epoch, long index, Map<TopicPartition, Integer> sequences) {
    /** Makes the records of a produce request part of a transaction. */
    public static final HeaderName HEADER = HeaderNames.create("Jofka-Transaction");

    private static final String INVALID = "must be the cursor of a transaction, from the last response; PUT"
            + " /transactions/{transaction} returns the first one.";
    private static final byte KIND = 4;
    private static final int MAX_ID = 1_000;
    /** Maximum length as text, since it is sent as a header. */
    private static final int MAX_TEXT = 12 << 10;

    public TransactionCursor {
        // not Map.copyOf, whose linear probing takes quadratic time for the consecutive hash codes of partitions
        sequences = Collections.unmodifiableMap(new HashMap<>(sequences));
    }

    /** A cursor without records: the owner has not begun a transaction. */
    public static TransactionCursor of(String transactionalId, long producerId, short epoch, long index) {
        return new TransactionCursor(transactionalId, producerId, epoch, index, Map.of());
    }

    public int next(TopicPartition partition) {
        return sequences.getOrDefault(partition, 0);
    }

    /** The cursor after a request that adds this many records to the partitions. */
    public TransactionCursor after(Map<TopicPartition, Integer> added, long newIndex) {
        Map<TopicPartition, Integer> next = new HashMap<>(sequences);
        added.forEach((partition, records) -> next.put(partition, (next(partition) + records) & Integer.MAX_VALUE));
        return new TransactionCursor(transactionalId, producerId, epoch, newIndex, next);
    }

    /** Throws a problem if the transaction has more partitions than a cursor can hold. */
    public String encode() {
        byte[] id = transactionalId.getBytes(StandardCharsets.UTF_8);
        Map<UUID, List<TopicPartition>> topics =
                sequences.keySet().stream().collect(Collectors.groupingBy(TopicPartition::topicId));
        ByteBuffer out =
                ByteBuffer.allocate(64 + id.length + topics.size() * 64 + PackedPositions.maxBytes(sequences.size()));
        out.put(KIND);
        TokenCodec.putVarlong(out, id.length);
        out.put(id);
        TokenCodec.putVarlong(out, producerId);
        TokenCodec.putVarlong(out, epoch);
        TokenCodec.putVarlong(out, index);
        TokenCodec.putVarlong(out, topics.size());
        topics.forEach((topic, partitions) -> {
            UuidBytes.put(out, topic);
            PackedPositions packed = new PackedPositions(partitions.size());
            partitions.stream()
                    .sorted(Comparator.comparingInt(TopicPartition::partition))
                    .forEach(partition -> packed.add(partition.partition(), 0, next(partition)));
            packed.write(out);
        });
        String text = TokenCodec.encode(out);
        if (text.length() > MAX_TEXT) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "The transaction would have " + sequences.size()
                            + " partitions, more than a cursor can hold; divide it.");
        }
        return text;
    }

    /** The cursor in the header {@link #HEADER}. */
    public static TransactionCursor ofHeader(ServerRequestHeaders headers) {
        return TokenCodec.read(headers.get(HEADER).get(), KIND, TransactionCursor::read)
                .orElseThrow(() -> new ProblemException(
                        Fault.INVALID_PARAMETER, "The header " + HEADER.defaultCase() + " " + INVALID));
    }

    /** The member {@code cursor} of a body, for the transactional id in the address. */
    public static TransactionCursor ofBody(@Nullable String text, String transactionalId) {
        TransactionCursor cursor = TokenCodec.read(text == null ? "" : text, KIND, TransactionCursor::read)
                .orElseThrow(() -> ProblemException.at(Fault.INVALID_PARAMETER, "/cursor", "'cursor' " + INVALID));
        if (!cursor.transactionalId().equals(transactionalId)) {
            throw ProblemException.at(
                    Fault.INVALID_PARAMETER,
                    "/cursor",
                    "The cursor belongs to the transactional id '" + Parameters.abbreviate(cursor.transactionalId())
                            + "'.");
        }
        return cursor;
    }

    private static TransactionCursor read(ByteBuffer in) {
        int length = TokenCodec.readVarint(in);
        if (length < 1 || length > 4 * MAX_ID || length > in.remaining()) {
            throw new IllegalArgumentException("not a valid cursor");
        }
        byte[] id = new byte[length];
        in.get(id);
        long producerId = TokenCodec.readVarlong(in);
        int epoch = TokenCodec.readVarint(in);
        long index = TokenCodec.readVarlong(in);
        Map<TopicPartition, Integer> sequences = new HashMap<>();
        for (int topics = TokenCodec.readVarint(in); topics > 0; topics--) {
            UUID topic = UuidBytes.get(in);
            PackedPositions packed = PackedPositions.read(in, MAX_TEXT * 4);
            for (int i = 0; i < packed.size(); i++) {
                sequences.put(
                        new TopicPartition(topic, packed.partition(i)), (int) (packed.offset(i) & Integer.MAX_VALUE));
            }
        }
        return new TransactionCursor(
                new String(id, StandardCharsets.UTF_8),
                producerId,
                (short) (epoch & Short.MAX_VALUE),
                index,
                sequences);
    }
}
