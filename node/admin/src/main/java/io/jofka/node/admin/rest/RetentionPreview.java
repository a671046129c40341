package io.jofka.node.admin.rest;

import io.jofka.api.model.RetentionEffect;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfig.Source;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TierTables;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records that a change of configurations lets the cluster delete. The counts are upper bounds, since retention
 * deletes whole segments and waits for queues. Used for one request; blocks.
 */
final class RetentionPreview {
    private final Platform platform;
    private final ClusterImage image;
    private final Source level;
    private final List<ConfigOp> changes;
    /** The node's configurations by name, which apply to topics without their own. */
    private final Map<String, EffectiveConfig> defaults;

    /** Negative limits do not apply. */
    private record Policy(long retentionMs, long retentionBytes, boolean compacts) {}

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
                ifLower(after.retentionMs(), before.retentionMs()),
                ifLower(after.retentionBytes(), before.retentionBytes()),
                after.compacts() && !before.compacts());
        if (added.retentionMs() < 0 && added.retentionBytes() < 0 && !added.compacts()) {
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
        return before < 0 || after < before ? after : -1;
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
        if (policy.retentionMs() >= 0 && records > 0) {
            Query oldest = new Query.AtTime(Math.max(0, platform.clock().wallMs() - policy.retentionMs()));
            if (!(platform.partitions().offsets().find(partition, oldest, Isolation.READ_UNCOMMITTED, -1)
                    instanceof Outcome.Ok<TimestampedOffset>(TimestampedOffset kept))) {
                return Optional.empty();
            }
            expired = kept.offset() < 0 ? records : OffsetGaps.used(image, partition, start, kept.offset());
        }
        long bytes = log.sizeBytes()
                + TierTables.log(image, partition)
                        .map(remote -> remote.manifest().dataBytes())
                        .orElse(0L);
        if (policy.retentionBytes() >= 0 && bytes > policy.retentionBytes()) {
            expired = Math.max(expired, (long) Math.ceil(records * (1 - (double) policy.retentionBytes() / bytes)));
        }
        return Optional.of(new RetentionEffect(0, records, expired, policy.compacts() ? records : 0, 0));
    }

    private Policy policy(TopicImage topic, List<ConfigOp> ops) {
        String cleanup = value(topic, "cleanup.policy", ops);
        boolean deletes = cleanup.contains("delete");
        return new Policy(
                deletes ? Long.parseLong(value(topic, "retention.ms", ops)) : -1,
                deletes ? Long.parseLong(value(topic, "retention.bytes", ops)) : -1,
                cleanup.contains("compact"));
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
