package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A request to change the metadata. It contains everything that is not in the image: ids, incarnations, times.
 *
 * @param <A> the answer
 */
public sealed interface MetadataCommand<A> {
    /** Creates topics; one result each, in order. */
    record CreateTopics(List<NewTopic> topics) implements MetadataCommand<List<Outcome<CreatedTopic>>> {}

    /**
     * @param id a new random id
     * @param partitions -1 for the default
     * @param replicationFactor -1 for the default
     * @param assignment node ids by partition; empty: the machine places the replicas
     */
    record NewTopic(
            String name,
            UUID id,
            int partitions,
            int replicationFactor,
            Map<Integer, List<Integer>> assignment,
            Map<String, String> configs) {}

    record CreatedTopic(String name, UUID id, int partitions, int replicationFactor, Map<String, String> configs) {}

    /** Deletes topics; one result each, in order. */
    record DeleteTopics(List<TopicKey> topics) implements MetadataCommand<List<Outcome<RemovedTopic>>> {}

    /** Identifies a topic either by name or by id. */
    record TopicKey(Optional<String> name, Optional<UUID> id, Optional<Long> expectedChangedIndex) {}

    record RemovedTopic(String name, UUID id) {}

    /** Adds partitions to topics; one result each, in order: the new number of partitions. */
    record GrowTopics(List<PartitionIncrease> growths) implements MetadataCommand<List<Outcome<Integer>>> {}

    /** @param assignment node ids of the new partitions, in order; empty: the machine places them */
    record PartitionIncrease(String topic, int totalPartitions, List<List<Integer>> assignment) {}

    /** Changes configurations; one result each, in order: the name of the resource. */
    record AlterConfigs(List<ConfigChange> changes) implements MetadataCommand<List<Outcome<String>>> {}

    /** @param resource a topic name, a node id, a key of {@link NamedConfigs}, or empty for the default of all nodes */
    record ConfigChange(boolean topic, String resource, List<ConfigOp> ops, Optional<Long> expectedChangedIndex) {}

    record ConfigOp(Kind kind, String key, String value) {
        /** Kafka's incremental operations (KIP-339). */
        public enum Kind {
            SET,
            DELETE,
            APPEND,
            SUBTRACT
        }
    }

    /**
     * Registers a node, which is fenced at first. A new incarnation leaves the in-sync sets that have other members,
     * except for topics with {@code durability=forced}. Partitions for which it alone is in sync get a new leader
     * epoch: records that the previous incarnation had not flushed may be lost, so offsets written twice must be
     * distinguishable (KIP-101).
     *
     * @param previousIncarnation the incarnation that the node knew as registered; rejected if another one is registered by now
     */
    record RegisterNode(NodeImage node, Optional<UUID> previousIncarnation)
            implements MetadataCommand<Outcome<OptionalInt>> {
        /** For a node that knows this image. */
        public static RegisterNode of(ClusterImage image, NodeImage node) {
            return new RegisterNode(node, image.node(node.id()).map(NodeImage::incarnation));
        }
    }

    /** Fences a node or brings it online; leaders and in-sync sets change accordingly. */
    record FenceNode(int id, UUID incarnation, boolean fenced) implements MetadataCommand<Outcome<OptionalInt>> {}

    /** Drains a node, which hands over its leaderships and gets no new replicas, or stops draining it. */
    record DrainNode(int id, boolean draining) implements MetadataCommand<Outcome<OptionalInt>> {}

    /** Drains a node to remove it: its replicas are moved to other nodes, step by step, by {@link MoveReplicas}. */
    record DecommissionNode(int id) implements MetadataCommand<Outcome<OptionalInt>> {}

    /** Removes a node that is fenced and has no replicas. */
    record UnregisterNode(int id) implements MetadataCommand<Outcome<OptionalInt>> {}

    /**
     * A leader proposes in-sync sets (KIP-497); one result each, in order: the new partition epoch. Any replica can
     * propose the current set without itself: it has failed, and gives up its place and its leadership.
     */
    record AlterIsr(int node, UUID incarnation, List<IsrChange> changes)
            implements MetadataCommand<List<Outcome<Integer>>> {}

    /**
     * An in-sync set, as its leader sees it.
     *
     * @param joining incarnations of the nodes that join the set, as of when they had caught up: a later incarnation
     *     may have fewer records (KIP-903)
     */
    record IsrChange(
            UUID topicId,
            int partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            Map<Integer, UUID> joining) {}

    /**
     * Elects leaders; one result each, in order: the leader.
     *
     * @param chosen a node for each partition, or -1 to let the machine choose; empty: it chooses for all
     */
    record ElectLeaders(Election kind, List<TopicPartition> partitions, List<Integer> chosen)
            implements MetadataCommand<List<Outcome<Integer>>> {
        public ElectLeaders(Election kind, List<TopicPartition> partitions) {
            this(kind, partitions, List.of());
        }

        /** The node chosen for the partition at this position of the list, or -1. */
        public int chosen(int position) {
            return position < chosen.size() ? chosen.get(position) : -1;
        }

        /** Based on Kafka's election types (KIP-460). */
        public enum Election {
            /** The first replica, if it is in sync. */
            PREFERRED,
            /** The chosen replica, if it is in sync. */
            DESIGNATED,
            /** The chosen live replica, or any, if no in-sync replica is alive: loses records. */
            UNCLEAN
        }
    }

    /** Moves replicas, or cancels a move (KIP-455); one result each, in order: the future replicas. */
    record MoveReplicas(List<Move> moves, Origin origin) implements MetadataCommand<List<Outcome<List<Integer>>>> {
        public MoveReplicas(List<Move> moves) {
            this(moves, Origin.MANUAL);
        }

        /** Who chose the nodes. */
        public enum Origin {
            /** An operator. The move pins its partition. */
            MANUAL,
            /** A planner, at an operator's request. */
            PLANNED,
            /** The balancer. The move is refused if its partition has changed or is pinned. */
            AUTOMATIC
        }
    }

    /** Pins or releases a partition, or all of a topic; the result is the topic's name. */
    record PinPartitions(String topic, OptionalInt partition, boolean pinned)
            implements MetadataCommand<Outcome<String>> {}

    /** @param mode one of {@link BalanceState#MODES} */
    record SetBalanceMode(String mode) implements MetadataCommand<Outcome<String>> {}

    /**
     * @param target node ids in order of preference; empty: cancel the move
     * @param partitionEpoch on which an automatic move is based
     */
    record Move(TopicPartition partition, Optional<List<Integer>> target, int partitionEpoch) {
        public Move(TopicPartition partition, Optional<List<Integer>> target) {
            this(partition, target, 0);
        }
    }

    /** Assigns the next {@code size} producer ids to a node; the result is the first of them. */
    record TakeProducerIds(int node, int size) implements MetadataCommand<Outcome<Long>> {}

    /**
     * Changes users; one result each, in order: the name of the user.
     *
     * @param seed random; used if the cluster has none yet (see {@link io.jofka.node.access.UserTable#seed})
     */
    record AlterUsers(List<UserChange> changes, String seed) implements MetadataCommand<List<Outcome<String>>> {
        @Override
        public String toString() {
            return "AlterUsers" + changes;
        }
    }

    /**
     * @param removed mechanisms whose credentials are removed; they must exist
     * @param mustBeNew whether the change is rejected if the user exists
     */
    record UserChange(String user, List<ScramCredential> credentials, List<ScramMechanism> removed, boolean mustBeNew) {
        public UserChange(String user, List<ScramCredential> credentials, List<ScramMechanism> removed) {
            this(user, credentials, removed, false);
        }
    }

    /** Creates ACLs; one result each, in order: 1, or 0 if the ACL existed. */
    record CreateAcls(List<AclRule> acls) implements MetadataCommand<List<Outcome<Integer>>> {}

    /** Deletes the ACLs that filters select; one result each, in order. */
    record DeleteAcls(List<AclFilter> filters) implements MetadataCommand<List<Outcome<DeletedAcls>>> {}

    record DeletedAcls(List<AclRule> acls) {}

    /** Changes quotas; one result each, in order: the number of quotas that the entity has. */
    record AlterQuotas(List<QuotaChange> changes) implements MetadataCommand<List<Outcome<Integer>>> {}

    /** @param rates new quotas of an entity; without a rate, the quota is removed */
    record QuotaChange(QuotaEntity entity, SortedMap<QuotaKey, OptionalDouble> rates) {
        /** @param quotas of one entity, at least one */
        public static QuotaChange of(List<MetadataRecord.Quota> quotas) {
            if (quotas.isEmpty()) {
                throw new UnreadableMetadata("A change of quotas is empty");
            }
            SortedMap<QuotaKey, OptionalDouble> rates = new TreeMap<>();
            quotas.forEach(quota -> rates.put(quota.key(), quota.rate()));
            return new QuotaChange(quotas.getFirst().entity(), rates);
        }
    }

    /** Adds a public key with which a node signs sessions; the result is the node. */
    record AddSessionKey(int node, String key) implements MetadataCommand<Outcome<Integer>> {}

    /** Changes a {@link FeatureTable} if it still has this revision; the result is the new one. An empty value removes its row. */
    record ChangeTable(String table, long revision, Map<String, Optional<ByteString>> rows)
            implements MetadataCommand<Outcome<Long>> {}

    /** Changes pointers to remote logs; one result each, in order: the log start afterwards. Safe to repeat. */
    record CommitRemote(List<RemoteCommit> commits) implements MetadataCommand<List<Outcome<Long>>> {}

    /**
     * Succeeds only in the current leader epoch and folder.
     *
     * @param log its manifest must be the current one or have the next version; its start counts if it is higher
     */
    record RemoteCommit(TopicPartition partition, int leaderEpoch, RemoteLog log) {
        /** Only raises the log start, so it cannot conflict with an upload. */
        public static RemoteCommit start(TopicPartition partition, int leaderEpoch, String directory, long offset) {
            return new RemoteCommit(
                    partition, leaderEpoch, new RemoteLog(directory, offset, offset, RemoteLog.ManifestRef.NONE));
        }
    }

    /**
     * Adds records of a lost cluster, all or none, if {@link TierTables#RESTORE} still has this revision; the result is
     * the new one. Partitions keep their leader epoch and, if there are enough brokers, their number of replicas.
     */
    record Restore(long revision, List<MetadataRecord> records) implements MetadataCommand<Outcome<Long>> {
        @Override
        public String toString() {
            return "Restore " + revision;
        }
    }

    /** Adds the logs on a node's disk that recovered metadata lacks; the result is their number. */
    record AdoptLogs(int node, List<TopicPartition> logs) implements MetadataCommand<Outcome<Long>> {}

    /** Raises the level of the metadata, after which nodes of earlier versions cannot join; the result is the level. */
    record RaiseMetadataLevel(int level) implements MetadataCommand<Outcome<Integer>> {}

    /** Names a new cluster and sets its feature level; the result is the cluster's name. */
    record NameCluster(String clusterId) implements MetadataCommand<Outcome<String>> {}
}
