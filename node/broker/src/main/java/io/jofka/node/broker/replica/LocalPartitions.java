package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import io.jofka.node.storage.LogIntegrity;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives the partitions of this node the role that the newest image assigns: {@link LeaderReplicas} or {@link
 * FollowerReplicas} open, reconfigure, close and delete their logs. Files are deleted only after a committed record has deleted the topic or moved the replica away.
 * Directories of topics that the first image does not contain are kept and reported, since a damaged or lost image must
 * not destroy data.
 *
 * <p>{@link #find} is thread-safe. {@link #changed} is called by one thread, in the order of the images, and leaves all
 * work on files to the opener threads.
 */
final class LocalPartitions implements PartitionLookup, MetadataImages.Listener {
    private static final Logger LOG = System.getLogger(LocalPartitions.class.getName());

    private final int self;
    private final LogStore store;
    private final MetadataImages images;
    private final EffectiveConfigs configs;
    private final BrokerConfig config;
    private final LeaderReplicas leaders;
    private final FollowerReplicas followers;
    private final EventSink events;
    private volatile @Nullable ClusterImage image;
    private volatile boolean stopped;

    LocalPartitions(
            NodeContext node,
            LogStore store,
            ControllerServices controller,
            BrokerConfig config,
            LeaderReplicas leaders,
            FollowerReplicas followers) {
        this.self = node.nodeId();
        this.store = store;
        this.images = controller.images();
        this.configs = controller.configs();
        this.config = config;
        this.leaders = leaders;
        this.followers = followers;
        this.events = node.events();
    }

    @Override
    public Found find(TopicPartition partition) {
        LedPartition here = leaders.get(partition);
        return here == null ? notLed(partition) : here.found();
    }

    private Found notLed(TopicPartition partition) {
        if (stopped) {
            return new Found.NotHere(Fault.SHUTTING_DOWN, "The node is shutting down.");
        }
        // the newest image, which may be ahead of the one passed to this listener
        Optional<TopicImage> topic = images.current().topic(partition.topicId());
        if (topic.isEmpty()) {
            return new Found.NotHere(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic " + partition.topicId() + ".");
        }
        String name = "Partition " + partition.partition() + " of topic "
                + topic.get().name();
        Optional<PartitionImage> found = topic.get().partition(partition.partition());
        if (found.isEmpty()) {
            return new Found.NotHere(Fault.UNKNOWN_TOPIC_OR_PARTITION, name + " does not exist.");
        }
        int leader = found.get().leader();
        if (leader == self) {
            return new Found.NotHere(Fault.LEADER_NOT_AVAILABLE, name + " is opening.");
        }
        return leader < 0
                ? new Found.NotHere(Fault.LEADER_NOT_AVAILABLE, name + " has no leader.")
                : new Found.NotHere(Fault.NOT_LEADER, "Node " + leader + " leads " + name + ".");
    }

    /** Whether a log that this node wrote as leader is still open although the node no longer leads the partition. */
    boolean hasFormerLeaders() {
        ClusterImage newest = images.current();
        return leaders.all().stream()
                .anyMatch(here -> newest.partition(here.partition())
                        .filter(partition -> partition.leader() != self)
                        .isPresent());
    }

    @Override
    public void changed(ClusterImage before, ClusterImage after) {
        boolean first = image == null;
        image = after;
        if (stopped) {
            return;
        }
        Map<Map<String, String>, PartitionSettings> settings = new HashMap<>();
        Optional<Set<UUID>> changed = first
                        || tableChanged(before, after, TierTables.STATE)
                        || nodeConfigsChanged(before, after)
                        || coordinatorsFlush(before) != coordinatorsFlush(after)
                ? Optional.empty()
                : after.changedTopics(before);
        if (changed.isPresent()) {
            for (UUID id : changed.get()) {
                after.topic(id)
                        .ifPresentOrElse(
                                topic -> apply(after, topic, settings),
                                () -> before.topic(id).ifPresent(this::removed));
            }
            if (tableChanged(before, after, TierTables.POINTERS)) {
                TierTables.keys(after, TierTables.TOPIC)
                        .forEach(id ->
                                after.topic(UUID.fromString(id)).ifPresent(topic -> apply(after, topic, settings)));
            }
        } else {
            after.topics().forEach(topic -> apply(after, topic, settings));
            before.topics().stream()
                    .filter(topic -> after.topic(topic.id()).isEmpty())
                    .forEach(this::removed);
        }
        if (first) {
            reportStrays(after);
            forgetDeleted(after);
        }
    }

    private static boolean tableChanged(ClusterImage before, ClusterImage after, String table) {
        return before.table(table).revision() != after.table(table).revision();
    }

    private static PartitionSettings withPointer(ClusterImage current, TopicPartition id, PartitionSettings ofTopic) {
        return TierTables.log(current, id).map(ofTopic::tiered).orElse(ofTopic);
    }

    private PartitionSettings settings(ClusterImage current, Map<String, String> topicConfigs) {
        return PartitionSettings.of(
                configs.settings(current, topicConfigs),
                configs.nodeNumber(current, OtherBrokerKeys.PRODUCER_EXPIRY, config.producerExpiryMs()),
                coordinatorsFlush(current),
                config.retentionMs());
    }

    /** A copy has no retention of its own: its start follows that of its source. */
    private Map<String, String> localConfigs(ClusterImage current, TopicImage topic) {
        if (!CopyEpochs.isCopy(topic)) {
            return topic.configs();
        }
        TopicSettings.Tiering tiering =
                configs.settings(current, topic.configs()).tiering();
        Map<String, String> local = new HashMap<>(topic.configs());
        local.put("retention.ms", "-1");
        local.put("retention.bytes", "-1");
        local.put("local.retention.ms", Long.toString(tiering.localRetentionMs()));
        local.put("local.retention.bytes", Long.toString(tiering.localRetentionBytes()));
        return local;
    }

    private boolean coordinatorsFlush(ClusterImage current) {
        return current.topic(TransactionMarkers.COORDINATOR_TOPIC)
                .map(topic -> configs.settings(current, topic.configs()).forced())
                .orElse(true);
    }

    private boolean nodeConfigsChanged(ClusterImage before, ClusterImage after) {
        String id = Integer.toString(self);
        return !before.nodeConfigs("").equals(after.nodeConfigs(""))
                || !before.nodeConfigs(id).equals(after.nodeConfigs(id));
    }

    private void apply(ClusterImage after, TopicImage topic, Map<Map<String, String>, PartitionSettings> cache) {
        PartitionSettings settings = cache.computeIfAbsent(localConfigs(after, topic), own -> settings(after, own));
        for (PartitionImage partition : topic.partitions()) {
            TopicPartition id = new TopicPartition(topic.id(), partition.partition());
            applyRole(id, partition, withPointer(after, id, settings), PreviousRole.NONE);
        }
    }

    /**
     * Gives a partition the role that the image assigns. If it has another role, its log is closed first and this
     * method runs again, so that a log is never opened twice at the same time. Work after a close runs on an opener
     * thread: the thread that completes the close may hold the lock of the partition, which elsewhere is taken after
     * the lock of this object.
     */
    private synchronized void applyRole(
            TopicPartition id, PartitionImage partition, PartitionSettings settings, PreviousRole previous) {
        if (stopped) {
            return;
        }
        LedPartition here = leaders.get(id);
        FollowerReplica follower = followers.get(id);
        boolean leads = partition.leader() == self;
        boolean follows = !leads && partition.replicas().contains(self);
        if (here != null && !leads) {
            if (!here.isClosed()) {
                release(here, Fault.NOT_LEADER, "Node " + partition.leader() + " leads the partition.");
            }
        } else if (here != null && here.isSwitchedBy(partition)) {
            if (!here.isClosed()) {
                release(here, Fault.LEADER_NOT_AVAILABLE, "The partition is being reopened.");
            }
        } else if (follower != null && !follows) {
            if (leads) {
                follower.elected();
            }
            release(follower);
        } else if (leads) {
            leaders.lead(id, partition, settings, previous);
        } else if (follows) {
            followers.follow(id, partition, settings);
        }
    }

    private void release(LedPartition here, Fault fault, String detail) {
        TopicPartition id = here.partition();
        leaders.release(here, fault, detail, () -> isMovedAway(id), previous -> applyNewestRole(id, previous));
    }

    private void release(FollowerReplica follower) {
        TopicPartition id = follower.partition();
        var _ = followers.release(follower, () -> isMovedAway(id), previous -> applyNewestRole(id, previous));
    }

    /** Leaders and followers that have failed and are not being closed. */
    Set<TopicPartition> failed() {
        Set<TopicPartition> failed = followers.failed();
        failed.addAll(leaders.failed());
        return failed;
    }

    /** Whether the replica is known to lack records at the end of its log. */
    boolean isDamaged(TopicPartition id) {
        FollowerReplica follower = followers.get(id);
        if (follower != null) {
            return follower.isDamaged();
        }
        LedPartition here = leaders.get(id);
        LeaderReplica leader = here == null ? null : here.leader();
        return leader == null
                ? store.integrity(id).filter(LocalPartitions::lacksEnd).isPresent()
                : images.current()
                        .partition(id)
                        .filter(leader.followers()::hasElectableLongerLog)
                        .isPresent();
    }

    /** Damaged records that were not committed may have no copy, and need none. */
    private static boolean lacksEnd(LogIntegrity log) {
        return log.missingEnd().isPresent()
                || log.damage().stream().anyMatch(range -> range.lost() && range.toOffset() > log.highWatermark());
    }

    /** Closes a replica that has failed and reopens its log in the role that the image assigns. */
    synchronized void reopen(TopicPartition id) {
        LedPartition here = leaders.get(id);
        FollowerReplica follower = followers.get(id);
        if (stopped) {
            return;
        }
        if (here != null && here.isOffline() && !here.isClosed()) {
            release(here, Fault.LEADER_NOT_AVAILABLE, "The partition is being reopened.");
        } else if (here == null && follower != null && !follower.offlineReason().isEmpty()) {
            release(follower);
        }
    }

    /** Whether a committed record has moved the replica away from this node or deleted its topic. */
    private boolean isMovedAway(TopicPartition id) {
        ClusterImage newest = image;
        return newest != null
                && !stopped
                && newest.partition(id)
                        .filter(partition -> partition.replicas().contains(self))
                        .isEmpty();
    }

    private synchronized void applyNewestRole(TopicPartition id, PreviousRole previous) {
        ClusterImage newest = image;
        if (newest != null) {
            newest.topic(id.topicId())
                    .ifPresent(topic -> topic.partition(id.partition())
                            .ifPresent(partition -> applyRole(
                                    id,
                                    partition,
                                    withPointer(newest, id, settings(newest, localConfigs(newest, topic))),
                                    previous)));
        }
    }

    private synchronized void removed(TopicImage topic) {
        for (int i = 0; i < topic.partitions().size() && !stopped; i++) {
            TopicPartition id = new TopicPartition(topic.id(), i);
            followers.removed(id);
            leaders.removed(id);
        }
    }

    /** A folder that is missing, but no longer assigned to this node, was deleted on purpose just before a crash. */
    private void forgetDeleted(ClusterImage after) {
        for (TopicPartition missing : store.missing()) {
            if (after.partition(missing)
                    .filter(partition -> partition.replicas().contains(self))
                    .isEmpty()) {
                store.remove(missing);
            }
        }
    }

    private void reportStrays(ClusterImage after) {
        for (TopicPartition stored : store.stored()) {
            if (after.partition(stored).isEmpty()) {
                LOG.log(
                        Level.WARNING,
                        "The directory of {0} belongs to no existing topic and is kept. Delete it if its topic was"
                                + " deleted while this node was down.",
                        stored);
                events.publish(
                        "directory.stray",
                        "The directory of " + stored + " belongs to no existing topic and is kept.",
                        Map.of("partition", stored.toString()));
            }
        }
    }

    /** Takes all partitions of the log directory offline. */
    void failAll(Fault fault, String detail) {
        followers.failAll(detail);
        leaders.failAll(fault, detail);
    }

    /** Stops serving, then flushes and closes all logs. */
    CompletableFuture<Void> close() {
        // an image that is being applied must not open a log after this
        synchronized (this) {
            stopped = true;
        }
        return CompletableFuture.allOf(followers.close(), leaders.close());
    }
}
