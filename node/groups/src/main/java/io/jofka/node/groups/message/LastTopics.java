package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that a group read when a REST member last joined it, and those that members have left without a commit. Once the
 * members are gone, nothing else tells of topics without offsets. Stored like a {@link SubscriptionStart}, under a name that no topic can have.
 */
public final class LastTopics {
    private static final String NAME = "+";

    public static final TopicPartition KEY = SubscriptionStart.key(NAME);

    /** Keeps the entry far below the size of a batch. */
    private static final int MAX_TOPICS = 1_000;

    private LastTopics() {}

    public static GroupRequest.FetchOffsets request(String group) {
        return new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.of(List.of(KEY)));
    }

    /** The names in the answer to {@link #request}, sorted. */
    public static List<String> of(GroupResponse.Offsets response) {
        return response.offsets().stream()
                .flatMap(one -> SubscriptionStart.of(one.offset()).stream())
                .flatMap(entry -> of(entry).stream())
                .toList();
    }

    /** Empty for the start of a subscription. */
    public static List<String> of(SubscriptionStart entry) {
        return entry.name().equals(NAME) && !entry.pattern().isEmpty()
                ? List.of(entry.pattern().split(" ", -1))
                : List.of();
    }

    /** The entry for these names. */
    public static SubscriptionStart entry(Stream<String> topics) {
        return new SubscriptionStart(
                NAME,
                0,
                0,
                Map.of(),
                topics.distinct().sorted().limit(MAX_TOPICS).collect(Collectors.joining(" ")));
    }
}
