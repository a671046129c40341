package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord.Current;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.HashMap;
import java.util.Map;

/**
 * A member of a group: its stored state, and its timers, which only the current coordinator knows and which may be
 * lost. Changes by replayed records and through {@link MemberTimers}.
 */
final class GroupMember {
    private Member self;
    private Current current;
    private PartitionSet target = PartitionSet.NONE;
    /** For each partition that the member owns or has to revoke, the epoch since which it has had it (KIP-1251). */
    private Map<TopicPartition, Integer> ownedSince = Map.of();

    final MemberTimers presence = new MemberTimers();
    /** Of a member of a streams group. */
    final RestoredTasks restored = new RestoredTasks();

    GroupMember(Member self) {
        this.self = self;
        this.current = nothing(self.group(), self.member());
    }

    static Current nothing(String group, String member) {
        return new Current(group, member, 0, 0, PartitionSet.NONE, PartitionSet.NONE, ImmutableBytes.EMPTY);
    }

    String id() {
        return self.member();
    }

    Member self() {
        return self;
    }

    void replay(Member record) {
        self = record;
    }

    Current current() {
        return current;
    }

    /** Where compaction has removed the records in between, the member's partitions date from its previous epoch. */
    void replay(Current record) {
        boolean follows = record.epoch() == current.epoch() || record.previousEpoch() == current.epoch();
        Map<TopicPartition, Integer> since = new HashMap<>();
        for (TopicPartition partition : record.assigned().plus(record.revoking())) {
            since.put(partition, follows ? ownedSince.getOrDefault(partition, record.epoch()) : record.previousEpoch());
        }
        ownedSince = since;
        current = record;
    }

    /** Whether the member has had the partition without interruption since this epoch. */
    boolean hasOwnedSince(int epoch, TopicPartition partition) {
        return ownedSince.containsKey(partition) && ownedSince.get(partition) <= epoch;
    }

    boolean isRest() {
        return self.client().isRest();
    }

    /** Whether it is a static member that has left for a while. */
    boolean isAway() {
        return current.epoch() == GroupRequest.ConsumerHeartbeat.LEAVE_FOR_A_WHILE;
    }

    PartitionSet target() {
        return target;
    }

    void retarget(PartitionSet partitions) {
        target = partitions;
    }
}
