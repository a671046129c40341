package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.ExpiryAction.Cause;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.GroupMetadata;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.groups.message.SubscriptionStart;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Periodically deletes the offsets of deleted topics, and groups that have neither members nor offsets. An idle offset expires only if
 * it is below the start of its log, or if the node needs its memory: its group would otherwise repeat or skip records.
 */
final class OffsetExpiry {
    /** Maximum number of records per run; the next run follows soon after. */
    private static final int MAX_RECORDS = 1_000;

    private static final long SOON_MS = 100;

    /** The heap that a group and an offset use, apart from their texts. */
    private static final int GROUP_BYTES = 1_000;

    private static final int OFFSET_BYTES = 250;

    private record Idle(Offset stored, long usedMs) {
        TopicPartition partition() {
            return stored.offset().partition();
        }
    }

    private final GroupSettings settings;
    private final Assignments assignments;
    private long nextMs = MemberTimers.NEVER;
    private boolean isChecking;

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
            deleteObsolete(step, group);
        }
        nextMs = step.nowMs + settings.expiryIntervalMs();
        if (!isChecking) {
            isChecking = true;
            step.actions.add(check(step));
        }
    }

    private ExpiryAction.Check check(Step step) {
        Set<TopicPartition> partitions = new HashSet<>();
        Map<Long, Long> idleBytes = new HashMap<>();
        long bytes = 0;
        for (Group group : step.shard.groups()) {
            for (Offset offset : group.offsets().values()) {
                bytes += bytes(group, offset);
            }
            for (Idle idle : idle(step, group)) {
                idleBytes.merge(idle.usedMs(), bytes(group, idle.stored()), Long::sum);
                if (!isStart(idle.stored())) {
                    partitions.add(idle.partition());
                }
            }
        }
        return new ExpiryAction.Check(partitions, bytes, idleBytes);
    }

    private static long bytes(Group group, Offset offset) {
        return OFFSET_BYTES
                + GROUP_BYTES / group.offsets().size()
                + 2L * (group.id().length() + offset.offset().metadata().length());
    }

    /** Decides by the present state, since groups may have returned during the check. */
    void expire(Step step, long ticket, ExpireOffsets request) {
        isChecking = false;
        for (Group group : step.shard.groups()) {
            Map<Cause, Integer> expired = new EnumMap<>(Cause.class);
            for (Idle idle : idle(step, group)) {
                Optional<Cause> cause = cause(step, group, idle, request);
                if (cause.isPresent() && step.records.size() >= MAX_RECORDS) {
                    nextMs = step.nowMs + SOON_MS;
                } else if (cause.isPresent()) {
                    step.remove(idle.stored().key());
                    expired.merge(cause.get(), idle.partition().equals(LastTopics.KEY) ? 0 : 1, Integer::sum);
                }
            }
            expired.values().removeIf(count -> count == 0);
            expired.forEach((cause, count) -> step.actions.add(new ExpiryAction.Expired(group.id(), count, cause)));
        }
        step.respond(ticket, new GroupResponse.Acknowledged());
    }

    private static Optional<Cause> cause(Step step, Group group, Idle idle, ExpireOffsets request) {
        // a REST member with 'latest' continues at the start of the log with such an offset, but at its end without one
        boolean isGone =
                idle.stored().offset().offset() < request.logStarts().getOrDefault(idle.partition(), Long.MIN_VALUE)
                        && step.topics
                                .withId(idle.partition().topicId())
                                .filter(topic -> group.offsets().containsKey(SubscriptionStart.key(topic.name())))
                                .isEmpty();
        if (isGone) {
            return Optional.of(Cause.RECORDS_DELETED);
        }
        return idle.usedMs() <= request.evictUntilMs() ? Optional.of(Cause.MEMORY) : Optional.empty();
    }

    private void deleteObsolete(Step step, Group group) {
        List<Offset> obsolete = group.offsets().values().stream()
                .filter(offset -> !isStart(offset)
                        && step.topics
                                .withId(offset.offset().partition().topicId())
                                .isEmpty())
                .toList();
        if (group.offsets().values().stream().allMatch(OffsetExpiry::isStart)) {
            obsolete = idle(step, group).stream()
                    .map(Idle::stored)
                    .filter(offset -> SubscriptionStart.of(offset.offset())
                            .filter(start -> coversRecords(step, start))
                            .isEmpty())
                    .toList();
        }
        obsolete.stream().limit(MAX_RECORDS - step.records.size()).forEach(offset -> step.remove(offset.key()));
        boolean isOver = group.members().isEmpty()
                && group.offsets().isEmpty()
                && group.pending().isEmpty()
                && emptySinceMs(group) < nowMs(step) - settings.expiryIntervalMs();
        if (isOver && group.metadata().isPresent()) {
            group.topology().ifPresent(_ -> step.remove(new GroupKey.OfTopology(group.id())));
            step.remove(new GroupKey.OfGroup(group.id()));
        }
    }

    private static boolean coversRecords(Step step, SubscriptionStart start) {
        return start.name().equals(SubscriptionStart.PATTERN)
                ? !start.pattern().isEmpty()
                : step.topics.named(start.name()).isPresent();
    }

    /** The offsets that nobody has used for the retention time. */
    private List<Idle> idle(Step step, Group group) {
        long nowMs = nowMs(step);
        // without members, a commit in any partition shows that the group is at work
        long groupUsedMs = group.members().isEmpty()
                ? group.offsets().values().stream()
                        .mapToLong(Offset::committedAtMs)
                        .reduce(emptySinceMs(group), Math::max)
                : 0;
        Predicate<TopicPartition> inUse = inUse(step, group);
        List<Idle> idle = new ArrayList<>();
        for (Offset offset : group.offsets().values()) {
            long usedMs = Math.max(offset.committedAtMs(), groupUsedMs);
            boolean isOld = offset.expiresAtMs().isPresent()
                    ? offset.expiresAtMs().getAsLong() <= nowMs
                    : usedMs < nowMs - settings.offsetRetentionMs();
            if (isOld
                    && !inUse.test(offset.offset().partition())
                    && SubscriptionStart.of(offset.offset()).stream()
                            .flatMap(start -> Stream.concat(Stream.of(start.name()), LastTopics.of(start).stream()))
                            .noneMatch(name -> isSubscribed(step, group, name, inUse))) {
                idle.add(new Idle(offset, usedMs));
            }
        }
        return idle;
    }

    /** Setting the wall clock forward must not expire anything; keeping offsets too long does no harm. */
    private static long nowMs(Step step) {
        return Math.min(step.nowMs, step.wallMs);
    }

    private static long emptySinceMs(Group group) {
        return group.metadata().map(GroupMetadata::emptySinceMs).orElse(0L);
    }

    private static boolean isStart(Offset offset) {
        return SubscriptionStart.of(offset.offset()).isPresent();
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
