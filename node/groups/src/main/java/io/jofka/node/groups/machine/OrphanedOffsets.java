package io.jofka.node.groups.machine;

import io.jofka.node.groups.message.GroupRecord;
import java.util.HashSet;
import java.util.Set;

/** Pending offsets from before a loss of records. The end of their transaction may be lost, and their groups would wait for it for ever. */
final class OrphanedOffsets {
    /** How long delayed commits and aborts may take to arrive before the pending offsets are removed. */
    private static final int GRACE_MS = 15_000;

    private final Set<GroupRecord.Pending> suspects = new HashSet<>();
    private long deadlineMs = Long.MAX_VALUE;

    void replayLoss(GroupShard shard) {
        shard.groups().forEach(group -> suspects.addAll(group.pending()));
    }

    void start(long nowMs) {
        deadlineMs = suspects.isEmpty() ? Long.MAX_VALUE : nowMs + GRACE_MS;
    }

    long deadlineMs() {
        return deadlineMs;
    }

    void removeIfDue(Step step) {
        if (step.nowMs >= deadlineMs) {
            step.shard.groups().stream()
                    .flatMap(group -> group.pending().stream())
                    .filter(suspects::contains)
                    .toList()
                    .forEach(pending -> step.remove(pending.key()));
            suspects.clear();
            deadlineMs = Long.MAX_VALUE;
        }
    }
}
