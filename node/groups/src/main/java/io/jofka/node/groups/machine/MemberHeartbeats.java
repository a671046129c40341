package io.jofka.node.groups.machine;

import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import java.util.OptionalInt;

/** How often members whose work the coordinator assigns send heartbeats, and how long they may be silent. */
record MemberHeartbeats(GroupSettings settings) {
    /** Heartbeat interval of quiet groups per member of the shard, within limits. */
    private static final long MEMBER_SHARE_MS = 5;

    /** Adds 1 ms to a requested timeout that equals the default, because a stored default means "use the group's setting". */
    int chosenSessionMs(int chosenMs) {
        return chosenMs == settings.consumerSessionTimeoutMs() && chosenMs < Integer.MAX_VALUE
                ? chosenMs + 1
                : chosenMs;
    }

    /** A member with the default timeout did not choose its own, so the group's setting applies. */
    int sessionMs(Step step, GroupMember member) {
        int own = member.metadata().sessionTimeoutMs();
        String group = member.metadata().group();
        OptionalInt set = member.metadata().type() == GroupType.STREAMS
                ? step.topics.streams(group).sessionTimeoutMs()
                : step.topics.sessionTimeoutMs(group);
        return own == settings.consumerSessionTimeoutMs() ? set.orElse(own) : own;
    }

    /**
     * Short while members have changes to learn, but long enough for at most a thousand heartbeats a second per group.
     * In quiet groups it grows with the number of members in the shard, up to twice the usual interval, unless it is
     * configured.
     */
    int intervalMs(Step step, Group group, GroupMember member) {
        int quietMs = settings.quietHeartbeatMs();
        boolean busy = group.state() == GroupState.RECONCILING || step.nowMs - group.changedAtMs < 2L * quietMs;
        OptionalInt set = member.metadata().type() == GroupType.STREAMS
                ? step.topics.streams(group.id()).heartbeatMs()
                : step.topics.heartbeatMs(group.id());
        int restMs = set.isPresent()
                ? Math.min(set.getAsInt(), sessionMs(step, member) / 3)
                : Math.clamp(MEMBER_SHARE_MS * step.shard.members(), quietMs, 2 * quietMs);
        return Math.max(
                busy ? settings.busyHeartbeatMs() : restMs, group.members().size());
    }
}
