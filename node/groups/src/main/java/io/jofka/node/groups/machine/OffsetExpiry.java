package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.GroupMetadata;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.groups.message.SubscriptionStart;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Periodically deletes expired offsets, and groups that have neither members nor offsets. */
final class OffsetExpiry {
    /** Maximum number of records per run; the next run follows soon after. */
    private static final int MAX_RECORDS = 1_000;

    private static final long SOON_MS = 100;

    private final GroupSettings settings;
    private final Assignments assignments;
    private long nextMs = MemberTimers.NEVER;

    OffsetExpiry(GroupSettings settings, Assignments assignments) {
        this.settings = settings;
        this.assignments = assignments;
    }

    void start(long nowMs) {
        nextMs = nowMs + settings.expiryIntervalMs();
    }

    long nextMs() {
        return nextMs;
    }

    void elapsed(Step step) {
        if (nextMs > step.nowMs) {
            return;
        }
        for (Group group : step.shard.groups()) {
            if (step.records.size() >= MAX_RECORDS) {
                nextMs = step.nowMs + SOON_MS;
                return;
            }
            deleteExpired(step, group);
        }
        nextMs = step.nowMs + settings.expiryIntervalMs();
    }

    private void deleteExpired(Step step, Group group) {
        // setting the wall clock forward must not expire anything; keeping offsets too long does no harm
        long nowMs = Math.min(step.nowMs, step.wallMs);
        long oldest = nowMs - settings.offsetRetentionMs();
        long emptySinceMs = group.metadata().map(GroupMetadata::emptySinceMs).orElse(0L);
        Predicate<TopicPartition> inUse = inUse(step, group);
        for (Offset offset : List.copyOf(group.offsets().values())) {
            TopicPartition partition = offset.offset().partition();
            Optional<SubscriptionStart> start = SubscriptionStart.of(offset.offset());
            if (start.isPresent()
                    && Stream.concat(Stream.of(start.get().name()), LastTopics.of(start.get()).stream())
                            .anyMatch(name -> isSubscribed(step, group, name, inUse))) {
                continue;
            }
            boolean isDeleted =
                    start.isEmpty() && step.topics.withId(partition.topicId()).isEmpty();
            long usedMs = Math.max(offset.committedAtMs(), group.members().isEmpty() ? emptySinceMs : 0);
            boolean isExpired =
                    offset.expiresAtMs().isPresent() ? offset.expiresAtMs().getAsLong() <= nowMs : usedMs < oldest;
            if ((isDeleted || (isExpired && !inUse.test(partition))) && step.records.size() < MAX_RECORDS) {
                step.remove(offset.key());
            }
        }
        boolean isOver = group.members().isEmpty()
                && group.offsets().isEmpty()
                && group.pending().isEmpty()
                && emptySinceMs < nowMs - settings.expiryIntervalMs();
        if (isOver && group.metadata().isPresent()) {
            group.topology().ifPresent(_ -> step.remove(new GroupKey.OfTopology(group.id())));
            step.remove(new GroupKey.OfGroup(group.id()));
        }
    }

    private static boolean isSubscribed(Step step, Group group, String name, Predicate<TopicPartition> inUse) {
        return step.topics
                        .named(name)
                        .filter(topic -> inUse.test(new TopicPartition(topic.id(), 0)))
                        .isPresent()
                || group.members().stream()
                        .map(GroupMember::metadata)
                        .anyMatch(member -> name.equals(SubscriptionStart.PATTERN)
                                ? !member.pattern().isEmpty()
                                : member.topics().contains(name));
    }

    /** Partitions that members subscribe to; all partitions if only the members know what they read. */
    private Predicate<TopicPartition> inUse(Step step, Group group) {
        if (group.members().isEmpty()) {
            return _ -> false;
        }
        if (!group.metadata().map(GroupMetadata::protocolType).orElse("").equals(ConsumerGroup.PROTOCOL_TYPE)) {
            return _ -> true;
        }
        return assignments.inUse(step.topics, group);
    }
}
