package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What existed when a group that starts at the latest record first subscribed to a name. It reads everything that was created later from its start.
 * Stored as an offset of a topic that cannot exist.
 *
 * @param name of a topic, or {@link #PATTERN}
 * @param metadataIndex topics with a higher one were created later
 * @param partitions that the topic had
 * @param leaderless the leader epoch of each partition that had no leader to tell its end
 * @param pattern empty for a topic
 */
public record SubscriptionStart(
        String name, long metadataIndex, int partitions, Map<Integer, Integer> leaderless, String pattern) {
    public static final String PATTERN = "*";

    /** Links have client ids that begin with this, and see the starts as offsets. */
    public static final String LINK_CLIENT = "jofka-link-";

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
                        && parts[2].matches("0|([0-9]{1,9}:[0-9]{1,9},)++")
                        && parts[0].matches("[0-9]{1,9}")
                        && stored.partition().equals(key(parts[1]))
                ? Optional.of(new SubscriptionStart(
                        parts[1], stored.offset(), Integer.parseInt(parts[0]), parseEpochs(parts[2]), parts[3]))
                : Optional.empty();
    }

    private static Map<Integer, Integer> parseEpochs(String text) {
        return Stream.of(text.split(",", -1))
                .map(pair -> pair.split(":", -1))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(
                        pair -> Integer.valueOf(pair[0]), pair -> Integer.valueOf(pair[1]), Math::min));
    }

    /** Whether the partition of a topic with this index was created later. */
    public boolean isBefore(long createdIndex, int partition) {
        return createdIndex > metadataIndex || (!name.equals(PATTERN) && partition >= partitions);
    }

    public NewOffset stored() {
        String epochs = leaderless.isEmpty()
                ? "0"
                : new TreeMap<>(leaderless)
                        .entrySet().stream()
                                .map(one -> one.getKey() + ":" + one.getValue() + ",")
                                .collect(Collectors.joining());
        return new NewOffset(
                key(name), metadataIndex, OptionalInt.empty(), partitions + " " + name + " " + epochs + " " + pattern);
    }
}
