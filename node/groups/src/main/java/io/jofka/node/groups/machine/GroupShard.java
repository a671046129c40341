package io.jofka.node.groups.machine;

import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.shard.ShardMachine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** The groups of one partition of the offsets topic, and when to check each of them next. */
final class GroupShard {
    private record Alarm(long atMs, String group) {}

    private final Map<String, Group> groups = new TreeMap<>();
    private int members;
    /** May contain outdated alarms: only the one at {@link Group#wakeAtMs} counts. */
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>((one, other) ->
            one.atMs != other.atMs ? Long.compare(one.atMs, other.atMs) : one.group.compareTo(other.group));

    void replay(GroupRecord replayed) {
        Group group = getOrCreate(replayed.group());
        int before = group.members().size();
        group.replay(replayed);
        members += group.members().size() - before;
        removeIfUnused(group);
    }

    /** Returns the group, which is created if unknown; the caller must give it state or drop it. */
    Group getOrCreate(String id) {
        return groups.computeIfAbsent(id, Group::new);
    }

    void removeIfUnused(Group group) {
        if (group.hasNoState()) {
            groups.remove(group.id());
        }
    }

    Optional<Group> group(String id) {
        return Optional.ofNullable(groups.get(id));
    }

    ShardMachine.ShardStats stats() {
        return new ShardMachine.ShardStats(groups.size(), members, Long.MAX_VALUE);
    }

    /** Members of all groups. */
    int members() {
        return members;
    }

    /** Sorted by id; a copy, so that groups can be removed during iteration. */
    Collection<Group> groups() {
        return List.copyOf(groups.values());
    }

    /** Schedules a check of the group for this time or earlier. */
    void scheduleCheck(Group group, long atMs) {
        if (atMs < group.wakeAtMs) {
            group.wakeAtMs = atMs;
            alarms.add(new Alarm(atMs, group.id()));
        }
    }

    long deadlineMs() {
        dropStale();
        Alarm next = alarms.peek();
        return next == null ? MemberTimers.NEVER : next.atMs;
    }

    /** Returns the groups that are due and clears their alarms. */
    List<Group> pollDueGroups(long nowMs) {
        List<Group> due = new ArrayList<>();
        while (deadlineMs() <= nowMs) {
            Group group = groups.get(alarms.remove().group);
            if (group != null) {
                group.wakeAtMs = MemberTimers.NEVER;
                due.add(group);
            }
        }
        return due;
    }

    private void dropStale() {
        for (Alarm next = alarms.peek(); next != null; next = alarms.peek()) {
            Group group = groups.get(next.group);
            if (group != null && group.wakeAtMs == next.atMs) {
                return;
            }
            alarms.remove();
        }
    }

    List<GroupRecord> records() {
        return groups.values().stream()
                .flatMap(group -> group.records().stream())
                .toList();
    }
}
