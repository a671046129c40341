package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Kafka's ConsumerProtocolSubscription and ConsumerProtocolAssignment, which classic members of the protocol type
 * {@code consumer} exchange. The coordinator must understand them to assign partitions for these members.
 */
final class ConsumerProtocol {
    /**
     * A subscription.
     *
     * @param version in which the member expects its assignment
     * @param owned partitions that the member owns; empty before version 1, where members revoke everything before they
     *     join
     */
    record Subscription(short version, List<String> topics, PartitionSet owned) {}

    /**
     * An assignment.
     *
     * @param hasUserData whether it contains more than partitions, which no other assignor can provide
     */
    record Assignment(PartitionSet partitions, boolean hasUserData) {}

    private ConsumerProtocol() {}

    /** Empty if the bytes are not a subscription. Ignores partitions of unknown topics. */
    static Optional<Subscription> subscription(ImmutableBytes metadata, GroupTopics topics) {
        try {
            ByteBuffer in = ByteBuffer.wrap(metadata.content()).asReadOnlyBuffer();
            short version = in.getShort();
            int count = count(in);
            List<String> names = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                names.add(text(in));
            }
            skipUserData(in);
            // Some clients send version 1 without the field that it added.
            PartitionSet owned = version >= 1 && in.hasRemaining() ? partitions(in, topics) : PartitionSet.NONE;
            return version < 0 ? Optional.empty() : Optional.of(new Subscription(version, names, owned));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Empty if the bytes are not an assignment; zero bytes are an empty assignment. */
    static Optional<Assignment> assignment(ImmutableBytes assignment, GroupTopics topics) {
        if (assignment.size() == 0) {
            return Optional.of(new Assignment(PartitionSet.NONE, false));
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(assignment.content()).asReadOnlyBuffer();
            short version = in.getShort();
            PartitionSet partitions = partitions(in, topics);
            boolean hasUserData = skipUserData(in);
            return version < 0 ? Optional.empty() : Optional.of(new Assignment(partitions, hasUserData));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Omits partitions of deleted topics. */
    static ImmutableBytes write(short version, PartitionSet partitions, GroupTopics topics) {
        Map<UUID, List<Integer>> byTopic = partitions
                .filter(partition -> topics.withId(partition.topicId()).isPresent())
                .byTopic();
        int size = 2 + 4 + 4;
        for (Map.Entry<UUID, List<Integer>> entry : byTopic.entrySet()) {
            size += 2
                    + name(topics, entry.getKey()).length
                    + 4
                    + 4 * entry.getValue().size();
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putShort(version).putInt(byTopic.size());
        byTopic.forEach((topic, numbers) -> {
            byte[] name = name(topics, topic);
            out.putShort((short) name.length).put(name).putInt(numbers.size());
            numbers.forEach(out::putInt);
        });
        out.putInt(-1);
        return ImmutableBytes.wrap(out.array());
    }

    private static byte[] name(GroupTopics topics, UUID topic) {
        return topics.withId(topic).orElseThrow().name().getBytes(StandardCharsets.UTF_8);
    }

    private static PartitionSet partitions(ByteBuffer in, GroupTopics topics) {
        List<TopicPartition> found = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            Optional<Topic> topic = topics.named(text(in));
            for (int numbers = count(in); numbers > 0; numbers--) {
                int number = in.getInt();
                if (number >= 0) {
                    topic.ifPresent(known -> found.add(new TopicPartition(known.id(), number)));
                }
            }
        }
        return PartitionSet.of(found);
    }

    /** Returns whether there was any user data. */
    private static boolean skipUserData(ByteBuffer in) {
        int length = in.getInt();
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(in.position() + Math.max(0, length));
        return length > 0;
    }

    private static String text(ByteBuffer in) {
        int length = in.getShort();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] text = new byte[length];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }

    /** Every element takes more than a byte, so a count above the remaining bytes is invalid. */
    private static int count(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
