package io.jofka.node.admin.rest;

import io.jofka.api.Units;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.ConfigEntry;
import io.jofka.api.model.Partition;
import io.jofka.api.model.Replica;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicFigures;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ReplicaDescriptions.Follower;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts topics, partitions and configurations to their API representation. Thread-safe. */
record TopicViews(Platform platform) {
    private static final LeaderDescription NOTHING = new LeaderDescription(PartitionOffsets.UNKNOWN, -1, "", List.of());

    TopicImage find(String name) {
        return TopicLookup.find(platform.images(), name);
    }

    PartitionImage find(TopicImage topic, String partition) {
        int number = (int) Parameters.integer("partition", partition, 0, Integer.MAX_VALUE);
        return topic.partition(number)
                .orElseThrow(() -> new ProblemException(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        "Topic '" + topic.name() + "' has no partition " + number + "; it has "
                                + topic.partitions().size() + "."));
    }

    Topic topic(TopicImage topic) {
        return topic(topic, null);
    }

    Topic topic(TopicImage topic, @Nullable TopicFigures stats) {
        int behind = 0;
        int leaderless = 0;
        for (PartitionImage partition : topic.partitions()) {
            behind += partition.isr().size() < partition.replicas().size() ? 1 : 0;
            leaderless += partition.leader() < 0 ? 1 : 0;
        }
        return new Topic(
                topic.name(),
                topic.id(),
                topic.internal(),
                topic.partitions().size(),
                replicationFactor(topic),
                behind,
                leaderless,
                new TreeMap<>(topic.configs()),
                topic.createdIndex(),
                topic.changedIndex(),
                stats);
    }

    static int replicationFactor(TopicImage topic) {
        return topic.partitions().isEmpty()
                ? 0
                : topic.partitions().getFirst().replicas().size();
    }

    Partition partition(TopicImage topic, PartitionImage image) {
        return partitions(topic, List.of(image)).getFirst();
    }

    /** Sends one request to each leader for all its partitions. */
    List<Partition> partitions(TopicImage topic, List<PartitionImage> images) {
        List<TopicPartition> ids = images.stream()
                .map(image -> new TopicPartition(topic.id(), image.partition()))
                .toList();
        List<Optional<LeaderDescription>> led = platform.partitions().replicas().describeLeaders(ids);
        List<Partition> views = new ArrayList<>(images.size());
        for (int i = 0; i < images.size(); i++) {
            TopicPartition id = ids.get(i);
            PartitionImage image = images.get(i);
            Optional<LeaderDescription> leaders = led.get(i);
            int holder = leaders.isPresent() ? image.leader() : platform.nodeId();
            views.add(view(
                    topic,
                    image,
                    holder,
                    leaders.orElseGet(() -> localReplicaState(id, image.leader())),
                    platform.images().current()));
        }
        return views;
    }

    /** Replica placement as this node knows it, without a request to other nodes. */
    static List<Partition> partitionsWithoutOffsets(TopicImage topic, List<PartitionImage> images) {
        return images.stream()
                .map(image -> view(topic, image, -1, NOTHING, MetadataImage.empty()))
                .toList();
    }

    /** State of the local replica, used if the leader does not answer. Never contacts another node. */
    private LeaderDescription localReplicaState(TopicPartition id, int leader) {
        if (leader >= 0 && leader != platform.nodeId()) {
            return platform.partitions()
                    .replicas()
                    .logEnd(platform.nodeId(), id)
                    .join()
                    .map(end -> new LeaderDescription(
                            new PartitionOffsets(
                                    end.startOffset(), -1, end.highWatermark(), end.endOffset(), end.lastEpoch()),
                            -1,
                            "",
                            List.of()))
                    .orElse(NOTHING);
        }
        return platform.partitions()
                .replicas()
                .replica(id)
                .map(r -> new LeaderDescription(r.offsets(), r.sizeBytes(), r.offlineReason(), List.of()))
                .orElse(NOTHING);
    }

    /** @param holder the node whose replica {@code led} describes */
    private static Partition view(
            TopicImage topic, PartitionImage image, int holder, LeaderDescription led, ClusterImage cluster) {
        PartitionOffsets offsets = led.offsets();
        TopicPartition id = new TopicPartition(topic.id(), image.partition());
        Optional<RemoteLog> remote = TierTables.log(cluster, id);
        long skipped = OffsetGaps.skipped(cluster, id, offsets.logStartOffset(), offsets.highWatermark());
        return new Partition(
                topic.name(),
                image.partition(),
                image.leader() < 0 ? null : image.leader(),
                image.leaderEpoch(),
                image.partitionEpoch(),
                image.replicas().stream()
                        .map(node -> replica(image, node, holder, led))
                        .toList(),
                image.isr(),
                image.eligible(),
                image.isMoving() ? image.adding() : null,
                image.isMoving() ? image.removing() : null,
                nullIfUnknown(offsets.logStartOffset()),
                nullIfUnknown(offsets.lastStableOffset()),
                nullIfUnknown(offsets.highWatermark()),
                nullIfUnknown(offsets.logEndOffset()),
                nullIfUnknown(led.sizeBytes()),
                led.offlineReason().isEmpty() ? null : led.offlineReason(),
                remote.isPresent() ? nullIfUnknown(led.localStartOffset()) : null,
                remote.map(RemoteLog::remoteEnd).orElse(null),
                remote.map(log -> log.manifest().dataBytes()).orElse(null),
                skipped == 0 ? null : skipped);
    }

    static Replica replica(PartitionImage image, int node, int holder, LeaderDescription led) {
        boolean inSync = image.isr().contains(node);
        long end = led.offsets().logEndOffset();
        if (node == holder) {
            return new Replica(node, inSync, nullIfUnknown(end), end >= 0 && node == image.leader() ? 0L : null, null);
        }
        for (Follower follower : led.followers()) {
            if (follower.node() == node) {
                return new Replica(
                        node,
                        inSync,
                        follower.endOffset(),
                        Math.max(0, end - follower.endOffset()),
                        follower.fetchedMsAgo());
            }
        }
        return new Replica(node, inSync, null, null, null);
    }

    /** Negative numbers mean unknown. */
    static @Nullable Long nullIfUnknown(long number) {
        return number < 0 ? null : number;
    }

    static List<ConfigEntry> configs(List<EffectiveConfig> effective, EffectiveConfig.Source own) {
        return effective.stream()
                .map(config -> entry(config, own))
                .sorted(Comparator.comparing(ConfigEntry::name))
                .toList();
    }

    /** The default shown is the value that would apply without the resource's own setting. */
    private static ConfigEntry entry(EffectiveConfig config, EffectiveConfig.Source own) {
        String below = config.overridden().stream()
                .filter(setting -> setting.source() != own)
                .findFirst()
                .map(EffectiveConfig.Setting::value)
                .orElse(config.key().defaultValue());
        return new ConfigEntry(
                config.key().name(),
                config.value(),
                config.key().type().name().toLowerCase(Locale.ROOT),
                config.source().name().toLowerCase(Locale.ROOT),
                config.source() == EffectiveConfig.Source.DEFAULT,
                below,
                false,
                false,
                config.key().doc(),
                Units.unitOf(config.key().name()),
                config.key().check().range());
    }
}
