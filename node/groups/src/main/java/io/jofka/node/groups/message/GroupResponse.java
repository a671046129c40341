package io.jofka.node.groups.message;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;

/** The coordinator's answer to a {@link GroupRequest} that it did not reject. */
public sealed interface GroupResponse {
    /**
     * Answer to {@link GroupRequest.ConsumerHeartbeat}.
     *
     * @param epoch the member epoch to use from now on; -1 or -2, as requested, if the member left
     * @param heartbeatMs time until the next heartbeat; short while the group is changing
     * @param assignment all partitions that the member may own now; present if they changed or the member may not know
     *     them
     */
    record ConsumerHeartbeatResult(String member, int epoch, int heartbeatMs, Optional<PartitionSet> assignment)
            implements GroupResponse {}

    /**
     * Answer to {@link GroupRequest.StreamsHeartbeat}.
     *
     * @param tasks all tasks that the member may have now; present if they changed or the member may not know them
     * @param notices what the application must know about its group
     * @param missing internal topics that the caller has to create
     * @param endpoints who has which tasks; present if this differs from the epoch that the member knows
     * @param recoveryLag records behind from which on a copy of a task counts as complete
     * @param offsetsEveryMs how often the member reports how far it has restored its tasks
     */
    record StreamsHeartbeatResult(
            String member,
            int epoch,
            int heartbeatMs,
            Optional<TaskLists> tasks,
            List<Notice> notices,
            List<InternalTopic> missing,
            int endpointsEpoch,
            Optional<List<EndpointTasks>> endpoints,
            long recoveryLag,
            int offsetsEveryMs)
            implements GroupResponse {}

    /** @param code Kafka's code of a status of the group */
    record Notice(int code, String detail) {
        public static final int STALE_TOPOLOGY = 0;
        public static final int MISSING_SOURCE_TOPICS = 1;
        public static final int INCORRECTLY_PARTITIONED_TOPICS = 2;
        public static final int MISSING_INTERNAL_TOPICS = 3;
        public static final int SHUTDOWN_APPLICATION = 4;
    }

    /** The partitions of input topics whose tasks are behind an endpoint, such as {@code host:8080}. */
    record EndpointTasks(String endpoint, PartitionSet active, PartitionSet standby) {}

    /** Answer to {@link GroupRequest.DescribeStreams}. */
    record StreamsDescription(
            String group, GroupState state, int epoch, Topology topology, List<StreamsMemberDescription> members)
            implements GroupResponse {}

    record StreamsMemberDescription(
            String member,
            Optional<String> instance,
            Optional<String> rack,
            Client client,
            int epoch,
            StreamsClient streams,
            TaskLists assigned,
            TaskLists target) {}

    /**
     * Answer to {@link GroupRequest.JoinGroup}: the generation has begun.
     *
     * @param protocol the assignor of the generation, which all members support
     * @param members all members with their metadata, for the leader; empty for all others
     * @param formerLeader the previous id of a static leader that returned while nothing else changed
     */
    record Joined(
            String member,
            int generation,
            String protocolType,
            String protocol,
            String leader,
            Optional<String> formerLeader,
            List<JoinedMember> members)
            implements GroupResponse {
        /** Whether the leader need not assign. */
        public boolean skipAssignment() {
            return formerLeader.isPresent();
        }
    }

    record JoinedMember(String member, Optional<String> instance, ImmutableBytes metadata) {}

    /** Answer to {@link GroupRequest.SyncGroup}. */
    record Synced(String protocolType, String protocol, ImmutableBytes assignment) implements GroupResponse {}

    /** Answer to {@link GroupRequest.ClassicHeartbeat} and {@link GroupRequest.EndTransaction}. */
    record Acknowledged() implements GroupResponse {}

    /** Answer to {@link GroupRequest.LeaveGroup}: for each member, in order, why it could not leave; empty: it left. */
    record Left(List<Optional<Fault>> results) implements GroupResponse {}

    /** Answer to {@link GroupRequest.CommitOffsets}: a result for each partition, in order; empty: committed. */
    record Committed(List<Optional<Fault>> results) implements GroupResponse {}

    /**
     * Answer to {@link GroupRequest.FetchOffsets}, in no particular order.
     *
     * @param offsets as they were committed; Kafka clients may commit negative ones
     * @param unstable see {@link GroupRequest.WhilePending#REPORT}
     */
    record Offsets(List<CommittedOffset> offsets, PartitionSet unstable) implements GroupResponse {
        public Offsets(List<CommittedOffset> offsets) {
            this(offsets, PartitionSet.NONE);
        }

        /** The offsets that are positions in a partition. For consumers, a negative offset is the same as none. */
        public List<CommittedOffset> positions() {
            return offsets.stream().filter(one -> one.offset().offset() >= 0).toList();
        }
    }

    record CommittedOffset(NewOffset offset, long committedAtMs) {}

    /**
     * Answer to {@link GroupRequest.DeleteOffsets}: a result for each partition, in order; empty: it has no offset any
     * more.
     */
    record DeletedOffsets(List<Optional<Fault>> results) implements GroupResponse {}

    /** Answer to {@link GroupRequest.DeleteGroup}. */
    record DeletedGroup() implements GroupResponse {}

    /** Answer to {@link GroupRequest.ListGroups}. */
    record Listing(List<Listed> groups) implements GroupResponse {}

    /** @param protocolType empty for a group that only stores offsets */
    record Listed(String group, GroupType type, GroupState state, String protocolType) {}

    /**
     * Answer to {@link GroupRequest.DescribeGroup}.
     *
     * @param epoch generation or group epoch
     * @param assignmentEpoch epoch of the target assignment; for a classic group, the generation
     * @param protocol the assignor in use; empty: none yet
     * @param emptySinceMs of a group without members, when its last one left; 0 if it never had any
     */
    record Description(
            String group,
            GroupType type,
            GroupState state,
            int epoch,
            int assignmentEpoch,
            String protocolType,
            String protocol,
            List<MemberDescription> members,
            long emptySinceMs)
            implements GroupResponse {}

    /**
     * A member of a group.
     *
     * @param type the protocol that the member uses
     * @param epoch the generation or epoch that the member has reached
     * @param topics names that it subscribes to; for classic members, known only if the protocol type is {@code
     *     consumer}
     * @param pattern regular expression that it subscribes to; empty: none
     * @param assigned partitions that it may own now; empty in classic groups
     * @param target its target assignment; empty in classic groups
     * @param metadata of a classic member, for the group's assignor
     * @param assignment of a classic member, as the group's assignor wrote it
     */
    record MemberDescription(
            String member,
            Optional<String> instance,
            Optional<String> rack,
            Client client,
            GroupType type,
            int epoch,
            List<String> topics,
            String pattern,
            PartitionSet assigned,
            PartitionSet target,
            ImmutableBytes metadata,
            ImmutableBytes assignment) {}
}
