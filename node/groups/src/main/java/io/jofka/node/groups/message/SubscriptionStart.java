package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * What existed when a group that starts at the latest record first subscribed to a name. It reads everything that was created later from its start.
 * Stored as an offset of a topic that cannot exist, which earlier versions hide and delete.
 *
 * @param name of a topic, or {@link #PATTERN}
 * @param metadataIndex topics with a higher one were created later
 * @param partitions that the topic had
 * @param sinceMs the time, if a partition had no leader to tell its end; otherwise 0
 * @param pattern empty for a topic
 */
public record SubscriptionStart(String name, long metadataIndex, int partitions, long sinceMs, String pattern) {
    public static final String PATTERN = "*";

    /** No topic has so many partitions. */
    private static final int PARTITION = Integer.MAX_VALUE;

    public static TopicPartition key(String name) {
        return new TopicPartition(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)), PARTITION);
    }

    /** Empty for a real offset. */
    public static Optional<SubscriptionStart> of(NewOffset stored) {
        if (stored.partition().partition() != PARTITION) {
            return Optional.empty();
        }
        String[] parts = stored.metadata().split(" ", 4);
        return parts.length == 4
                        && parts[2].matches("[0-9]{1,18}")
                        && parts[0].matches("[0-9]{1,9}")
                        && stored.partition().equals(key(parts[1]))
                ? Optional.of(new SubscriptionStart(
                        parts[1], stored.offset(), Integer.parseInt(parts[0]), Long.parseLong(parts[2]), parts[3]))
                : Optional.empty();
    }

    /** Whether the partition of a topic with this index was created later. */
    public boolean isBefore(long createdIndex, int partition) {
        return createdIndex > metadataIndex || (!name.equals(PATTERN) && partition >= partitions);
    }

    public NewOffset stored() {
        return new NewOffset(
                key(name), metadataIndex, OptionalInt.empty(), partitions + " " + name + " " + sinceMs + " " + pattern);
    }
}
