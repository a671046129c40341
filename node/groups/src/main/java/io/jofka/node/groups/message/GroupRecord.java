package io.jofka.node.groups.message;

import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A stored fact about a group. The durable state of a shard is the latest record of each key and nothing else, and a
 * record changes only the entry of its own key. So compaction never changes the result of a replay.
 */
public sealed interface GroupRecord {
    GroupKey key();

    default String group() {
        return key().group();
    }

    /** A tombstone: deletes the entry. */
    record Tombstone(GroupKey key) implements GroupRecord {}

    /** The state of a group as a whole; a group without it only stores offsets. */
    sealed interface GroupMetadata extends GroupRecord {
        /** The generation or group epoch. */
        int epoch();

        /** The epoch of the target assignment; for a classic group, the generation. */
        default int assignmentEpoch() {
            return epoch();
        }

        String protocolType();

        /** Since when the group has had no members; meaningless while it has any. */
        long emptySinceMs();

        @Override
        default GroupKey key() {
            return new GroupKey.OfGroup(group());
        }
    }

    /**
     * A group whose members assign partitions, or whatever they share, themselves.
     *
     * @param state any but RECONCILING
     * @param protocol the assignor of the generation; empty without members
     * @param leader the member that assigns; empty without members
     */
    record ClassicGroup(
            String group,
            GroupState state,
            int epoch,
            String protocolType,
            String protocol,
            String leader,
            long emptySinceMs)
            implements GroupMetadata {
        /** The same generation with another state or leader. */
        public ClassicGroup with(GroupState next, String leads) {
            return new ClassicGroup(group, next, epoch, protocolType, protocol, leads, emptySinceMs);
        }
    }

    /**
     * A group whose partitions the coordinator assigns.
     *
     * @param topicsHash hash of the ids and partition counts of all subscribed topics; a change starts a new epoch
     */
    record ConsumerGroup(String group, int epoch, int assignmentEpoch, long topicsHash, long emptySinceMs)
            implements GroupMetadata {
        public static final String PROTOCOL_TYPE = "consumer";

        @Override
        public String protocolType() {
            return PROTOCOL_TYPE;
        }
    }

    /**
     * A group whose members run a Kafka Streams application. Its {@link TopologyOf} is a record of its own.
     *
     * @param ready whether all topics of the application exist and fit together
     * @param topicsHash hash of the ids and partition counts of these topics, and of the number of standby replicas
     */
    record StreamsGroup(String group, int epoch, boolean ready, long topicsHash, long emptySinceMs)
            implements GroupMetadata {
        public static final String PROTOCOL_TYPE = "streams";

        @Override
        public String protocolType() {
            return PROTOCOL_TYPE;
        }
    }

    /** The topology of a streams group. */
    record TopologyOf(String group, Topology topology) implements GroupRecord {
        @Override
        public GroupKey key() {
            return new GroupKey.OfTopology(group);
        }
    }

    /**
     * What a member of a streams group tells about itself.
     *
     * @param process the process to which it belongs, with one state directory for all of its members
     * @param topologyEpoch of the topology that it runs
     * @param endpoint where others can query its state, such as {@code host:8080}
     * @param tags key, value and so on, sorted by key
     */
    record StreamsClient(String process, int topologyEpoch, Optional<String> endpoint, List<String> tags) {}

    /**
     * A member, as it described itself.
     *
     * @param assignor server-side assignor that it requests; empty: the default
     * @param topics names that it subscribes to
     * @param pattern regular expression that it subscribes to; empty: none
     * @param protocols of a member of the classic protocol; empty for all others
     * @param streams of a member of a streams group; empty for all others
     */
    record Member(
            String group,
            String member,
            Optional<String> instance,
            Optional<String> rack,
            Client client,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            String assignor,
            List<String> topics,
            String pattern,
            List<Protocol> protocols,
            Optional<StreamsClient> streams)
            implements GroupRecord {

        @Override
        public GroupKey key() {
            return new GroupKey.OfMember(group, member);
        }

        /** The protocol that the member uses. */
        public GroupType type() {
            return streams.isPresent()
                    ? GroupType.STREAMS
                    : protocols.isEmpty() ? GroupType.CONSUMER : GroupType.CLASSIC;
        }
    }

    /**
     * A member's current assignment.
     *
     * @param epoch the generation or group epoch that the member has reached; -2 for a static member that left
     *     temporarily
     * @param previousEpoch the one before, with which the member may repeat a heartbeat whose answer was lost
     * @param assigned partitions that it may own; in a streams group, tasks: see {@link
     *     io.jofka.node.groups.streams.Task}
     * @param revoking partitions that it must revoke before another member can get them
     * @param assignment what the leader of a classic group assigned to it
     */
    record CurrentAssignment(
            String group,
            String member,
            int epoch,
            int previousEpoch,
            PartitionSet assigned,
            PartitionSet revoking,
            ImmutableBytes assignment)
            implements GroupRecord {
        @Override
        public GroupKey key() {
            return new GroupKey.OfCurrent(group, member);
        }
    }

    /** A member's target assignment as of the group's assignment epoch. */
    record Target(String group, String member, PartitionSet partitions) implements GroupRecord {
        @Override
        public GroupKey key() {
            return new GroupKey.OfTarget(group, member);
        }
    }

    /**
     * A committed offset.
     *
     * @param expiresAtMs time that the client asked for; empty: the settings decide
     */
    record Offset(String group, NewOffset offset, long committedAtMs, OptionalLong expiresAtMs) implements GroupRecord {
        @Override
        public GroupKey key() {
            return new GroupKey.OfOffset(group, offset.partition());
        }
    }

    /**
     * An offset that is committed if the transaction is.
     *
     * @param transaction number of the transaction among those of the producer's transactional id
     */
    record Pending(String group, long producerId, long transaction, NewOffset offset) implements GroupRecord {
        @Override
        public GroupKey key() {
            return new GroupKey.OfPending(group, producerId, offset.partition());
        }
    }
}
