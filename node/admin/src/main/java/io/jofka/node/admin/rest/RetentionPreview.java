package io.jofka.node.admin.rest;

import io.jofka.api.model.RetentionEffect;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Retention;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfig.Source;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.rest.resource.ConfigText;
import io.jofka.node.server.Platform;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records that a change of configurations lets the cluster delete. It asks the logs. The counts are upper bounds, since retention
 * waits for queues. Used for one request; blocks.
 */
final class RetentionPreview {
    private static final int ASK_TIMEOUT_MS = 5_000;

    private final Platform platform;
    private final ClusterImage image;
    private final Source level;
    private final List<ConfigOp> changes;
    /** The node's configurations by name, which apply to topics without their own. */
    private final Map<String, EffectiveConfig> defaults;

    private final Map<Integer, Boolean> agesByWrite = new ConcurrentHashMap<>();

    private record Policy(Retention limits, boolean compacts) {}

    private RetentionPreview(Platform platform, Source level, String node, Map<String, @Nullable Object> patch) {
        this.platform = platform;
        this.image = platform.images().current();
        this.level = level;
        this.changes = ConfigText.ops(patch);
        this.defaults = platform.metadata().configs().node(image, node).stream()
                .collect(Collectors.toMap(config -> config.key().name(), config -> config));
    }

    /** @param patch valid changes of the topic */
    static RetentionEffect ofTopic(Platform platform, TopicImage topic, Map<String, @Nullable Object> patch) {
        return new RetentionPreview(platform, Source.TOPIC, Integer.toString(platform.nodeId()), patch).of(topic);
    }

    /** @param node empty for the defaults of all nodes */
    static RetentionEffect ofNode(Platform platform, String node, Map<String, @Nullable Object> patch) {
        RetentionPreview preview =
                new RetentionPreview(platform, node.isEmpty() ? Source.CLUSTER : Source.NODE, node, patch);
        RetentionEffect all = RetentionEffect.NONE;
        for (TopicImage topic : preview.image.topics()) {
            all = topic.internal() ? all : sum(all, preview.of(topic));
        }
        return all;
    }

    private RetentionEffect of(TopicImage topic) {
        Policy before = policy(topic, List.of());
        Policy after = policy(topic, changes);
        Policy added = new Policy(
                new Retention(
                        ifLower(after.limits().maxAgeMs(), before.limits().maxAgeMs()),
                        ifLower(after.limits().maxBytes(), before.limits().maxBytes())),
                after.compacts() && !before.compacts());
        if (added.limits().equals(Retention.NONE) && !added.compacts()) {
            return RetentionEffect.NONE;
        }
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(one -> new TopicPartition(topic.id(), one.partition()))
                .toList();
        platform.partitions().offsets().awaitAcknowledged(partitions);
        List<Optional<LeaderDescription>> logs =
                platform.partitions().replicas().describeLeaders(partitions);
        return ParallelLookups.map(
                        true,
                        partitions,
                        one -> logs.get(one.partition())
                                .flatMap(log -> count(one, log, added))
                                .orElseGet(() -> new RetentionEffect(0, 0, 0, 0, 1)))
                .stream()
                .reduce(new RetentionEffect(1, 0, 0, 0, 0), RetentionPreview::sum);
    }

    private static long ifLower(long after, long before) {
        return after >= 0 && (before < 0 || after < before) ? after : -1;
    }

    /** Empty if the partition does not answer. */
    private Optional<RetentionEffect> count(TopicPartition partition, LeaderDescription log, Policy policy) {
        long start = log.offsets().logStartOffset();
        long end = log.offsets().highWatermark();
        if (start < 0 || end < 0) {
            return Optional.empty();
        }
        long records = OffsetGaps.used(image, partition, start, end);
        long expired = 0;
        if (records > 0 && !policy.limits().equals(Retention.NONE)) {
            Query query = new Query.Retained(policy.limits());
            if (hasOldReplica(partition)) {
                expired = records;
            } else if (platform.partitions().offsets().find(partition, query, Isolation.READ_UNCOMMITTED, -1)
                    instanceof Outcome.Ok<TimestampedOffset>(TimestampedOffset kept)) {
                expired = OffsetGaps.used(image, partition, start, Math.clamp(kept.offset(), start, end));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new RetentionEffect(0, records, expired, policy.compacts() ? records : 0, 0));
    }

    /** A replica of release 0.1.0 deletes by timestamps and may lead next, so any record can go. */
    private boolean hasOldReplica(TopicPartition partition) {
        return image.partition(partition).map(PartitionImage::replicas).orElse(List.of()).stream()
                .filter(node -> node != platform.nodeId())
                .filter(node -> image.node(node).filter(one -> !one.fenced()).isPresent())
                .anyMatch(node -> !agesByWrite.computeIfAbsent(node, this::askAgesByWrite));
    }

    private boolean askAgesByWrite(int node) {
        return platform.net()
                .call(node, Network.Call.AGES_BY_WRITE, new byte[0], ASK_TIMEOUT_MS)
                .handle((_, failure) -> failure == null)
                .join();
    }

    private Policy policy(TopicImage topic, List<ConfigOp> ops) {
        String cleanup = value(topic, "cleanup.policy", ops);
        Retention limits = new Retention(
                Long.parseLong(value(topic, "retention.ms", ops)),
                Long.parseLong(value(topic, "retention.bytes", ops)));
        return new Policy(cleanup.contains("delete") ? limits : Retention.NONE, cleanup.contains("compact"));
    }

    /** The value of a topic's key after these changes. */
    private String value(TopicImage topic, String name, List<ConfigOp> ops) {
        String nodeKey = TopicConfigKeys.table().key(name).orElseThrow().nodeKey();
        TreeMap<Source, String> values = new TreeMap<>();
        Objects.requireNonNull(defaults.get(nodeKey))
                .overridden()
                .forEach(setting -> values.put(setting.source(), setting.value()));
        Optional.ofNullable(topic.configs().get(name)).ifPresent(own -> values.put(Source.TOPIC, own));
        for (ConfigOp op : ops) {
            if (op.key().equals(level == Source.TOPIC ? name : nodeKey)) {
                values.compute(level, (_, _) -> op.kind() == ConfigOp.Kind.DELETE ? null : op.value());
            }
        }
        return values.firstEntry().getValue().strip();
    }

    private static RetentionEffect sum(RetentionEffect one, RetentionEffect other) {
        return new RetentionEffect(
                one.topics() + other.topics(),
                one.records() + other.records(),
                one.expiredRecords() + other.expiredRecords(),
                one.compactedRecords() + other.compactedRecords(),
                one.unavailablePartitions() + other.unavailablePartitions());
    }
}
