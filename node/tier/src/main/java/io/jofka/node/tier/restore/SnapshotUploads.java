package io.jofka.node.tier.restore;

import com.google.protobuf.MessageLite;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupAnswer;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.proto.SavedOffsets;
import io.jofka.node.tier.proto.SavedPosition;
import io.jofka.node.tier.proto.SavedPositions;
import io.jofka.node.tier.store.ObjectStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Uploads the metadata and the offsets of groups and queues when they have changed. Thread-safe; blocks. */
final class SnapshotUploads {
    private static final int GROUPS_AT_ONCE = 16;
    private static final int PARTITIONS_AT_ONCE = 1_000;

    /** The configurations that decide which records a topic takes, and where it keeps them for how long. */
    static final List<ConfigKey> KEPT_DEFAULTS = Stream.of(
                    "cleanup.policy",
                    "retention.ms",
                    "retention.bytes",
                    "local.retention.ms",
                    "local.retention.bytes",
                    "delete.retention.ms",
                    "min.compaction.lag.ms",
                    "max.message.bytes",
                    "message.timestamp.type")
            .map(name -> TopicConfigKeys.table().key(name).orElseThrow())
            .toList();

    private final OwnCluster cluster;
    private final Platform platform;
    private final Map<SnapshotFolder.Kind<?>, String> digests = new ConcurrentHashMap<>();

    SnapshotUploads(OwnCluster cluster) {
        this.cluster = cluster;
        this.platform = cluster.platform();
    }

    /** Changes with topics, rights, settings and schemas, but not with leaders and pointers. */
    static List<Object> essentials(ClusterImage image) {
        List<Object> parts = new ArrayList<>(List.of(image.access(), image.allNodeConfigs()));
        image.topics().forEach(topic -> parts.add(topic.changedIndex()));
        ((MetadataImage) image)
                .tables()
                .forEach((name, table) -> parts.add(name.equals(TierTables.POINTERS) ? 0 : table.revision()));
        return parts;
    }

    /** Another node may upload meanwhile, so that the last upload of this one is no longer the newest. */
    void forget() {
        digests.clear();
    }

    void saveMetadata() {
        save(
                SnapshotFolder.METADATA,
                image -> SavedMetadata.newBuilder()
                        .setCluster(image.clusterId())
                        .setTopics(OwnCluster.topics(image).size())
                        .setRecords(SnapshotFolder.pack(image))
                        .putAllTopicDefaults(cluster.topicDefaults(image))
                        .setLoginRequired(cluster.policy().loginRequired())
                        .setAclsEnforced(cluster.policy().enforcement() == Enforcement.ENFORCE)
                        .setAllowAnonymous(cluster.policy().allowAnonymous())
                        .setAllowIfNoAcl(cluster.policy().allowIfNoAcl())
                        .addAllSuperUsers(
                                cluster.policy().superUsers().stream().sorted().toList())
                        .addAllAncestors(
                                OwnCluster.lineage(image).getAncestorsMap().keySet())
                        .build());
    }

    void saveOffsets() {
        save(SnapshotFolder.OFFSETS, image -> {
            SavedOffsets.Builder offsets = SavedOffsets.newBuilder();
            GroupCalls calls = new GroupCalls(cluster.groups());
            calls.list(new GroupRequest.ListGroups(Set.of(), Set.of())).stream()
                    .map(GroupAnswer.Listed::group)
                    .sorted()
                    .gather(Gatherers.mapConcurrent(GROUPS_AT_ONCE, group -> Map.entry(group, committed(calls, group))))
                    .forEach(group -> offsets.putGroups(group.getKey(), group.getValue()));
            cluster.groups()
                    .others()
                    .positions()
                    .forEach((queue, starts) -> offsets.putQueues(queue, positions(starts)));
            return offsets.setHighWatermarks(positions(highWatermarks(image))).build();
        });
    }

    private <M extends MessageLite> void save(SnapshotFolder.Kind<M> kind, Function<MetadataImage, M> collect) {
        MetadataImage image = cluster.image();
        // half a restore must not look like a cluster that can be restored
        if (OwnCluster.isHalfRestored(image)) {
            return;
        }
        ObjectStore.Content content = ObjectStore.Content.of(kind.frame().encode(collect.apply(image)));
        if (!content.md5().equals(digests.remove(kind))) {
            cluster.snapshots(cluster.generation())
                    .write(
                            kind,
                            content,
                            platform.clock().wallMs(),
                            platform.node().random().nextLong());
        }
        digests.put(kind, content.md5());
    }

    private static SavedPositions committed(GroupCalls calls, String group) {
        SavedPositions.Builder saved = SavedPositions.newBuilder();
        calls.ask(new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty())).positions().stream()
                .map(GroupAnswer.CommittedOffset::offset)
                .forEach(one -> saved.addPositions(
                        position(one.partition(), one.offset()).setMetadata(one.metadata())));
        return saved.build();
    }

    private Map<TopicPartition, Long> highWatermarks(ClusterImage image) {
        Map<TopicPartition, Long> ends = new LinkedHashMap<>();
        OwnCluster.topics(image).stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(one -> new TopicPartition(topic.id(), one.partition())))
                .gather(Gatherers.windowFixed(PARTITIONS_AT_ONCE))
                .forEach(some -> {
                    var answers = platform.partitions().replicas().led(some).iterator();
                    some.forEach(one -> answers.next()
                            .ifPresent(led -> ends.put(one, led.offsets().highWatermark())));
                });
        return ends;
    }

    private static SavedPositions positions(Map<TopicPartition, Long> offsets) {
        SavedPositions.Builder saved = SavedPositions.newBuilder();
        offsets.forEach((partition, offset) -> saved.addPositions(position(partition, offset)));
        return saved.build();
    }

    private static SavedPosition.Builder position(TopicPartition partition, long offset) {
        return SavedPosition.newBuilder()
                .setTopicHigh(partition.topicId().getMostSignificantBits())
                .setTopicLow(partition.topicId().getLeastSignificantBits())
                .setPartition(partition.partition())
                .setOffset(offset);
    }

    static TopicPartition partition(SavedPosition saved) {
        return new TopicPartition(new UUID(saved.getTopicHigh(), saved.getTopicLow()), saved.getPartition());
    }

    static Map<TopicPartition, Long> offsets(SavedPositions saved) {
        return saved.getPositionsList().stream()
                .collect(Collectors.toMap(SnapshotUploads::partition, SavedPosition::getOffset));
    }
}
