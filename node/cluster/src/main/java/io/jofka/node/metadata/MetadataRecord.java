package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.UUID;

/** One committed fact about the cluster. Only these records change the image. */
public sealed interface MetadataRecord {
    /**
     * Creates a topic; its partitions follow.
     *
     * @param createdIndex in a snapshot, the index of creation; -1 in the log, where the record's own index applies
     * @param changedIndex likewise for the last change of configuration or partitions
     */
    record Topic(String name, UUID id, boolean internal, long createdIndex, long changedIndex)
            implements MetadataRecord {}

    /** Deletes a topic with its partitions and settings. */
    record RemoveTopic(UUID id) implements MetadataRecord {}

    /** Adds a partition to a topic; partitions are numbered without gaps. */
    record Partition(UUID topicId, PartitionImage partition) implements MetadataRecord {}

    /**
     * Changes a partition; empty fields stay the same. A leader starts a new leader epoch; the partition epoch always
     * rises.
     */
    record PartitionChange(
            UUID topicId,
            int partition,
            Optional<List<Integer>> replicas,
            Optional<List<Integer>> isr,
            Optional<List<Integer>> eligible,
            OptionalInt leader,
            Optional<List<Integer>> adding,
            Optional<List<Integer>> removing)
            implements MetadataRecord {}

    /** Registers a node with its endpoints; replaces its previous registration. */
    record NodeRegistered(NodeImage node) implements MetadataRecord {}

    /** Whether a node is fenced, draining and being decommissioned. */
    record NodeChange(int id, boolean fenced, boolean draining, boolean decommissioning) implements MetadataRecord {}

    /** Removes a node, which has no replicas. */
    record RemoveNode(int id) implements MetadataRecord {}

    /** Settings of a topic; a key without a value returns to its default. */
    record TopicConfig(UUID topicId, Map<String, Optional<String>> entries) implements MetadataRecord {}

    /** Settings of a node; the empty id is the default of all nodes. */
    record NodeConfig(String node, Map<String, Optional<String>> entries) implements MetadataRecord {}

    /** Assigns the producer ids {@code [first, next)} to a node. */
    record ProducerIdBlock(int node, long first, long next) implements MetadataRecord {}

    /** The cluster's name, written once by its first leader. */
    record Cluster(String clusterId) implements MetadataRecord {}

    /** Determines which records may be written; raised once all nodes can read them. */
    record Feature(String name, int level) implements MetadataRecord {
        /** The feature whose level covers all record types and versions. */
        public static final String METADATA = "metadata";
    }

    /** Sets a credential of a user; the first one creates the user. */
    record UserCredential(String user, ScramCredential credential) implements MetadataRecord {}

    /** Removes a credential; a user without credentials does not exist. */
    record RemoveUserCredential(String user, ScramMechanism mechanism) implements MetadataRecord {}

    /** The secret of {@link io.jofka.node.access.UserTable#seed}, written with the first user. */
    record UserSeed(String seed) implements MetadataRecord {
        @Override
        public String toString() {
            return "UserSeed";
        }
    }

    /** Adds an ACL. */
    record Acl(AclRule acl) implements MetadataRecord {}

    /** Removes an ACL. */
    record RemoveAcl(AclRule acl) implements MetadataRecord {}

    /** Sets a quota, or removes it if there is no rate. */
    record Quota(QuotaEntity entity, QuotaKey key, OptionalDouble rate) implements MetadataRecord {}

    /** Adds a public key with which a node signs sessions, in Base64. */
    record SessionKey(int node, String key) implements MetadataRecord {}

    /**
     * Changes the rows of a {@link FeatureTable}; an empty value removes its row.
     *
     * @param revision of the table afterwards
     */
    record TableChange(String table, long revision, Map<String, Optional<ByteString>> rows) implements MetadataRecord {}
}
