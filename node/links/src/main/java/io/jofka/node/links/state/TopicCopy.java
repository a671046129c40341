package io.jofka.node.links.state;

import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** A local topic that is a copy, with its row. */
public record TopicCopy(TopicImage topic, LinkedTopicRow row) {
    public String name() {
        return topic.name();
    }

    public UUID id() {
        return topic.id();
    }

    public static List<String> names(Collection<TopicCopy> copies) {
        return copies.stream().map(TopicCopy::name).toList();
    }

    public static Set<UUID> ids(Collection<TopicCopy> copies) {
        return copies.stream().map(TopicCopy::id).collect(Collectors.toSet());
    }

    public boolean isFollowing() {
        return row.getState() == LinkedTopicRow.State.FOLLOWING;
    }

    /** Whether it is writable, and not only for a rehearsal. */
    public static boolean isPromoted(LinkedTopicRow row) {
        return row.getState() == LinkedTopicRow.State.PROMOTED && !row.getIsRehearsal();
    }

    /** The state of a copy that is not following, and its detail. */
    public String stopReason() {
        return (row.getIsRehearsal() ? "in a " : "") + word(row) + ". " + row.getDetail();
    }

    public static String word(LinkedTopicRow row) {
        return row.getIsRehearsal() ? "rehearsal" : word(row.getState());
    }

    /** The word for a state in responses, such as {@code source-gone}. */
    public static String word(LinkedTopicRow.State state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
