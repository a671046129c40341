package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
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
    private Member metadata;
    private CurrentAssignment current;
    private PartitionSet target = PartitionSet.NONE;
    /** For each partition that the member owns or has to revoke, the epoch since which it has had it (KIP-1251). */
    private Map<TopicPartition, Integer> ownedSince = Map.of();

    final MemberTimers timers = new MemberTimers();
    /** Of a member of a streams group. */
    final RestoredTasks restored = new RestoredTasks();

    GroupMember(Member self) {
        this.metadata = self;
        this.current = emptyAssignment(self.group(), self.member());
    }

    static CurrentAssignment emptyAssignment(String group, String member) {
        return new CurrentAssignment(group, member, 0, 0, PartitionSet.NONE, PartitionSet.NONE, ImmutableBytes.EMPTY);
    }

    String id() {
        return metadata.member();
    }

    Member metadata() {
        return metadata;
    }

    void replay(Member record) {
        metadata = record;
    }

    CurrentAssignment current() {
        return current;
    }

    /** Where compaction has removed the records in between, the member's partitions date from its previous epoch. */
    void replay(CurrentAssignment record) {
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
        return metadata.client().isRest();
    }

    /** Whether it is a static member that has left for a while. */
    boolean hasLeftTemporarily() {
        return current.epoch() == GroupRequest.ConsumerHeartbeat.STATIC_LEAVE;
    }

    PartitionSet target() {
        return target;
    }

    void setTarget(PartitionSet partitions) {
        target = partitions;
    }
}
