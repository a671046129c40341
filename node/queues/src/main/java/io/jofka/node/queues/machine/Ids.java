package io.jofka.node.queues.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.queues.proto.State;
import io.jofka.node.shard.UnreadableData;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.UUID;

/** Converts partitions to and from messages, and hashes keys and members. */
public final class Ids {
    /** The order in which records are listed. */
    public static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topicId).thenComparingInt(TopicPartition::partition);

    /** Stands for a push where a request or a lock names its node. */
    public static final int PUSH_NODE = -1;

    private Ids() {}

    /** Decodes a message that a node has encoded. */
    public static <M> M parse(Parser<M> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableData("not a message of queues: " + e.getMessage());
        }
    }

    public static <M> M parse(Parser<M> parser, ByteString bytes) {
        return parse(parser, bytes.toByteArray());
    }

    public static Partition toProto(UUID topic, int partition) {
        return Partition.newBuilder()
                .setTopicHigh(topic.getMostSignificantBits())
                .setTopicLow(topic.getLeastSignificantBits())
                .setPartition(partition)
                .build();
    }

    public static Partition toProto(TopicPartition partition) {
        return toProto(partition.topicId(), partition.partition());
    }

    public static TopicPartition of(Partition message) {
        return new TopicPartition(new UUID(message.getTopicHigh(), message.getTopicLow()), message.getPartition());
    }

    public static Offset offset(TopicPartition partition, long offset) {
        return Offset.newBuilder()
                .setPartition(toProto(partition))
                .setOffset(offset)
                .build();
    }

    /** FNV-1a with 64 bits, never 0. Hashes are stored, so this must not change. */
    public static long hash(ByteBuffer bytes) {
        long hash = 0xcbf2_9ce4_8422_2325L;
        for (int i = bytes.position(); i < bytes.limit(); i++) {
            hash = (hash ^ (bytes.get(i) & 0xff)) * 0x100_0000_01b3L;
        }
        return hash == 0 ? 1 : hash;
    }

    /** Returns the hash that identifies a member as the holder of a lock. */
    public static long holder(String member) {
        return hash(ByteBuffer.wrap(member.getBytes(StandardCharsets.UTF_8)));
    }

    /** Ranges that version 0.1.0 or an earlier one has stored say this only with their reason. */
    public static boolean hasLockExpired(Range range) {
        return range.hasLockExpired()
                ? range.getLockExpired()
                : range.getReason().equals("The lock expired.");
    }

    /** Converts a span of scanned records that were never delivered to a range. */
    public static Range.Builder range(Partition partition, Span span, long nowMs) {
        boolean isDelayed = span.getDueMs() > nowMs;
        return Range.newBuilder()
                .setPartition(partition)
                .setFirst(span.getFirst())
                .setCount(span.getCount())
                .setBytes(span.getBytes())
                .setMaxEpoch(span.getEpoch())
                .setKeyHash(span.getKeyHash())
                .setState(isDelayed ? State.DELAYED : State.READY)
                .setTimeMs(isDelayed ? span.getDueMs() : Math.max(span.getTimestampMs(), span.getDueMs()));
    }
}
