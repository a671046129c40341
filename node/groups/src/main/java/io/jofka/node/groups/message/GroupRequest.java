package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A request to the coordinator of a group. Names and numbers are Kafka's. Topics are identified by id, which edges
 * translate from and to names, so that a recreated topic never inherits offsets or assignments.
 *
 * @param <A> the answer if the request is not rejected
 */
public sealed interface GroupRequest<A extends GroupResponse> {
    /**
     * The group id, which determines the coordinator; empty for {@link ListGroups}, which goes to every coordinator.
     */
    String group();

    /** The client id and address of the caller. The address of a Kafka client begins with a slash. */
    record Client(String id, String host) {
        private static final String REST = "rest";

        public static Client rest(String host) {
            return new Client(REST, host);
        }

        public boolean isRest() {
            return id.equals(REST) && !host.startsWith("/");
        }
    }

    /**
     * A member of the consumer protocol (KIP-848) or of REST joins, stays alive, or leaves.
     *
     * @param member the member's id, chosen by the member or its edge
     * @param epoch the member epoch of the last answer; 0 joins, -1 leaves, -2 leaves temporarily as a static member
     * @param instance the instance id of a static member
     * @param rebalanceTimeoutMs how long the member may take to revoke partitions; empty: unchanged
     * @param sessionTimeoutMs for REST members, which choose it; empty: the group's
     * @param topics names that it subscribes to; empty: unchanged
     * @param pattern regular expression (RE2) that it subscribes to; an empty string removes it; empty: unchanged
     * @param assignor server-side assignor; empty: unchanged, initially the default
     * @param owned partitions that the member currently owns; empty: unchanged
     * @param waitMs how long the answer may be delayed while there is no news for the member; 0 for the Kafka protocol
     */
    record ConsumerHeartbeat(
            String group,
            String member,
            int epoch,
            Optional<String> instance,
            Optional<String> rack,
            OptionalInt rebalanceTimeoutMs,
            OptionalInt sessionTimeoutMs,
            Optional<List<String>> topics,
            Optional<String> pattern,
            Optional<String> assignor,
            Optional<PartitionSet> owned,
            int waitMs,
            Client client)
            implements GroupRequest<GroupResponse.ConsumerHeartbeatResult> {
        public static final int JOIN = 0;
        public static final int LEAVE = -1;
        public static final int STATIC_LEAVE = -2;
    }

    /** Requests about streams groups (KIP-1071). */
    sealed interface Streams<A extends GroupResponse> extends GroupRequest<A> {}

    /** Tasks of one subtopology. */
    record TaskIds(String subtopology, List<Integer> partitions) {}

    /** Tasks by role. */
    record TaskLists(List<TaskIds> active, List<TaskIds> standby, List<TaskIds> warmup) {
        public static final TaskLists NONE = new TaskLists(List.of(), List.of(), List.of());
    }

    /** Sum of a task's positions in its changelog topics. */
    record TaskOffset(String subtopology, int partition, long offset) {}

    /**
     * A member of a streams group joins, stays alive, or leaves; its epochs are those of {@link ConsumerHeartbeat}.
     *
     * @param topology what the application does; present exactly when the member joins
     * @param client the member's process and endpoint; present when it joins
     * @param owned tasks that the member currently has; empty: unchanged
     * @param endpointsEpoch of the last list of endpoints that the member received
     * @param offsets how far the member has restored tasks; empty: unchanged
     * @param endOffsets ends of the changelogs of these tasks; empty: unchanged
     * @param shutdown whether all members shall stop
     */
    record StreamsHeartbeat(
            String group,
            String member,
            int epoch,
            Optional<String> instance,
            Optional<String> rack,
            OptionalInt rebalanceTimeoutMs,
            Optional<Topology> topology,
            Optional<StreamsClient> streams,
            Optional<TaskLists> owned,
            int endpointsEpoch,
            Optional<List<TaskOffset>> offsets,
            Optional<List<TaskOffset>> endOffsets,
            boolean shutdown,
            Client client)
            implements Streams<GroupResponse.StreamsHeartbeatResult> {}

    /** Describes a streams group with its topology and tasks. */
    record DescribeStreams(String group) implements Streams<GroupResponse.StreamsDescription> {}

    /** An assignor that a classic member supports, with its metadata, which only clients can read. */
    record Protocol(String name, ImmutableBytes metadata) {}

    /**
     * A member of the classic protocol joins or rejoins. Waits until the generation begins.
     *
     * @param member its id; empty: none yet
     * @param freshMember a new, unique id for a member without one; with the fault MEMBER_ID_REQUIRED, the edge returns
     *     this id
     * @param idRequired whether a new dynamic member must first rejoin with its id (from version 4 of the API)
     * @param protocolType {@code consumer}, {@code connect}, {@code sr} ...
     * @param protocols in order of preference
     */
    record JoinGroup(
            String group,
            String member,
            String freshMember,
            boolean idRequired,
            Optional<String> instance,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            String protocolType,
            List<Protocol> protocols,
            Client client)
            implements GroupRequest<GroupResponse.Joined> {}

    /** What the leader of a classic generation assigns to a member. */
    record MemberAssignment(String member, ImmutableBytes assignment) {}

    /**
     * A classic member requests its assignment; the leader sends the assignments of all members. Waits for the leader's
     * request.
     *
     * @param protocolType that the caller expects; empty: not checked
     * @param protocol likewise
     * @param assignments from the leader; empty for all others
     */
    record SyncGroup(
            String group,
            String member,
            int generation,
            Optional<String> instance,
            Optional<String> protocolType,
            Optional<String> protocol,
            List<MemberAssignment> assignments)
            implements GroupRequest<GroupResponse.Synced> {}

    record ClassicHeartbeat(String group, String member, int generation, Optional<String> instance)
            implements GroupRequest<GroupResponse.Acknowledged> {}

    /**
     * Members of any protocol leave. A static member may be identified by its instance id alone, with an empty member
     * id.
     */
    record LeaveGroup(String group, List<LeavingMember> members) implements GroupRequest<GroupResponse.Left> {}

    record LeavingMember(String member, Optional<String> instance) {}

    /**
     * Commits offsets. Each partition gets its own result.
     *
     * @param member empty together with {@code epoch} -1: a commit from outside, for groups without members
     * @param epoch generation or member epoch
     * @param forwardOnly whether an offset below the committed one is ignored and reported as committed, so that a late
     *     retry does no harm
     * @param retentionMs how long these offsets are kept; empty: as long as the settings say
     */
    record CommitOffsets(
            String group,
            String member,
            int epoch,
            Optional<String> instance,
            List<NewOffset> offsets,
            boolean forwardOnly,
            OptionalLong retentionMs)
            implements GroupRequest<GroupResponse.Committed> {
        public CommitOffsets(
                String group,
                String member,
                int epoch,
                Optional<String> instance,
                List<NewOffset> offsets,
                boolean forwardOnly) {
            this(group, member, epoch, instance, offsets, forwardOnly, OptionalLong.empty());
        }

        CommitOffsets withRetention(OptionalLong ms) {
            return new CommitOffsets(group, member, epoch, instance, offsets, forwardOnly, ms);
        }
    }

    /**
     * Commits offsets if a transaction is committed. Until then, they are pending. The caller has asked the transaction's
     * coordinator immediately before: a request that comes after the end of the transaction is rejected only by the
     * coordinator of the group that saw this end, so it must not be repeated elsewhere.
     *
     * @param commit with an empty member, epoch -1 and no instance: the member is not checked
     * @param transaction number of the transaction among those of the transactional id
     * @param coordinatorEpoch of the group's coordinator, as known before the transaction's coordinator was asked: later
     *     ones reject the request. Empty: not checked
     */
    record CommitInTransaction(CommitOffsets commit, long producerId, long transaction, OptionalInt coordinatorEpoch)
            implements GroupRequest<GroupResponse.Committed> {
        public CommitInTransaction(CommitOffsets commit, long producerId, long transaction) {
            this(commit, producerId, transaction, OptionalInt.empty());
        }

        @Override
        public String group() {
            return commit.group();
        }
    }

    /** Ends a transaction: its offsets are committed, or forgotten. */
    record EndTransaction(String group, long producerId, long transaction, boolean commit)
            implements GroupRequest<GroupResponse.Acknowledged> {}

    /** @param leaderEpoch of the last consumed record; empty: unknown */
    record NewOffset(TopicPartition partition, long offset, OptionalInt leaderEpoch, String metadata) {
        /** In place of the leader epoch of an offset that a link has copied, since the epochs of its source mean nothing here. */
        public static final OptionalInt COPIED = OptionalInt.of(Integer.MIN_VALUE);

        public boolean isCopied() {
            return leaderEpoch.equals(COPIED);
        }

        /** The leader epoch as clients see it. */
        public OptionalInt knownEpoch() {
            return isCopied() ? OptionalInt.empty() : leaderEpoch;
        }
    }

    /**
     * Fetches committed offsets. The answer omits partitions without one; a group that does not exist has none.
     *
     * @param partitions empty: all partitions of the group
     * @param member empty: not checked; otherwise {@code epoch} must be the member's
     */
    record FetchOffsets(
            String group,
            Optional<String> member,
            int epoch,
            Optional<List<TopicPartition>> partitions,
            WhilePending whilePending)
            implements GroupRequest<GroupResponse.Offsets> {
        public FetchOffsets(
                String group, Optional<String> member, int epoch, Optional<List<TopicPartition>> partitions) {
            this(group, member, epoch, partitions, WhilePending.IGNORE);
        }
    }

    /** What a fetch does while an open transaction may still change some of the requested offsets. */
    enum WhilePending {
        /** Returns the offsets that are committed so far. */
        IGNORE,
        /** Fails with UNSTABLE_OFFSET_COMMIT. */
        REFUSE,
        /** Names these partitions in the answer. */
        REPORT
    }

    /** Deletes offsets of partitions that no member subscribes to. */
    record DeleteOffsets(String group, List<TopicPartition> partitions)
            implements GroupRequest<GroupResponse.DeletedOffsets> {}

    /** Describes a group and its members. */
    record DescribeGroup(String group) implements GroupRequest<GroupResponse.Description> {}

    /** Lists the groups of one shard; an empty set matches any state or type. */
    record ListGroups(Set<GroupState> states, Set<GroupType> types) implements GroupRequest<GroupResponse.Listing> {
        @Override
        public String group() {
            return "";
        }
    }

    /** Deletes a group without members, and its offsets. */
    record DeleteGroup(String group) implements GroupRequest<GroupResponse.DeletedGroup> {}

    /**
     * Tells a shard of this node which of its idle offsets expire. It is never sent to another node.
     *
     * @param logStarts offsets below these expire
     * @param evictUntilMs offsets that were last used at this time or before expire, since the node needs their memory
     */
    record ExpireOffsets(Map<TopicPartition, Long> logStarts, long evictUntilMs)
            implements GroupRequest<GroupResponse.Acknowledged> {
        @Override
        public String group() {
            return "";
        }
    }
}
