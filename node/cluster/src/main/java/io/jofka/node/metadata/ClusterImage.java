package io.jofka.node.metadata;

import io.jofka.node.access.AccessTables;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.TopicPartition;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The cluster's metadata as of one committed index: immutable and shared by all readers. Created only by {@link
 * ImageReplay}.
 */
public interface ClusterImage {
    /** Index (offset in the metadata log) of the last record in this image; -1 for the empty image. */
    long index();

    /** Raft term in which that record was written. */
    int term();

    /** Empty until the first leader has written it. */
    String clusterId();

    Optional<TopicImage> topic(String name);

    Optional<TopicImage> topic(UUID id);

    /** Empty if the topic does not exist or does not have the partition. */
    default Optional<PartitionImage> partition(TopicPartition id) {
        return topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    /** All topics, sorted by name. */
    Collection<TopicImage> topics();

    int partitionCount();

    /** Registered nodes, sorted by id. */
    Collection<NodeImage> nodes();

    Optional<NodeImage> node(int id);

    /**
     * Ids of the topics that were added, changed or removed in the single step from {@code before} to this image; empty
     * if there was no such single step, so that the caller must compare the images itself.
     */
    default Optional<Set<UUID>> changedTopics(ClusterImage before) {
        return Optional.empty();
    }

    /**
     * Dynamic configuration of a node; the empty id is the cluster-wide default. Keys of {@link NamedConfigs} give that
     * of groups and similar resources.
     */
    Map<String, String> nodeConfigs(String nodeId);

    /** Users, ACLs and what else belongs to access. */
    AccessTables access();

    /** The users that can log in. */
    default UserTable users() {
        return access().users();
    }

    /** The level of the metadata: determines which records may be written. */
    int metadataLevel();

    /** All configurations of {@link #nodeConfigs}, sorted by key; the same object as long as no setting changes. */
    Map<String, Map<String, String>> allNodeConfigs();

    /** The table of a feature; the same object until it changes. */
    FeatureTable table(String name);
}
