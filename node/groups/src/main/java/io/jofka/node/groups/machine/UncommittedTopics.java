package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.shard.Topics.Topic;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the {@link LastTopics} of a group up to date, so that lag and resets cover the topics in which it has no offset. */
final class UncommittedTopics {
    private UncommittedTopics() {}

    /** Adds the topics of a member that leaves. A group that has never committed gets no entry, so it is deleted when it is empty. */
    static void remember(Step step, Group group, GroupMember member) {
        if (group.offsets().isEmpty()) {
            return;
        }
        Set<String> names = stored(group);
        List<String> uncommitted = Stream.concat(
                        member.metadata().topics().stream().flatMap(name -> step.topics.named(name).stream()),
                        member.target().toList().stream().flatMap(one -> step.topics.withId(one.topicId()).stream()))
                .distinct()
                .filter(topic -> IntStream.range(0, topic.partitions())
                        .noneMatch(number -> group.offsets().containsKey(new TopicPartition(topic.id(), number))))
                .map(Topic::name)
                .toList();
        if (names.addAll(uncommitted)) {
            store(step, group, names);
        }
    }

    /** Removes the topics of partitions whose offsets are deleted. */
    static void forget(Step step, Group group, List<TopicPartition> partitions) {
        Set<String> names = stored(group);
        int before = names.size();
        partitions.forEach(
                partition -> step.topics.withId(partition.topicId()).ifPresent(topic -> names.remove(topic.name())));
        if (names.isEmpty() && group.offsets().containsKey(LastTopics.KEY)) {
            step.remove(new GroupKey.OfOffset(group.id(), LastTopics.KEY));
        } else if (names.size() < before) {
            store(step, group, names);
        }
    }

    private static Set<String> stored(Group group) {
        return new HashSet<>(Optional.ofNullable(group.offsets().get(LastTopics.KEY))
                .flatMap(entry -> SubscriptionStart.of(entry.offset()))
                .map(LastTopics::of)
                .orElse(List.of()));
    }

    private static void store(Step step, Group group, Set<String> names) {
        step.write(new GroupRecord.Offset(
                group.id(), LastTopics.entry(names.stream()).stored(), step.wallMs, OptionalLong.empty()));
    }
}
