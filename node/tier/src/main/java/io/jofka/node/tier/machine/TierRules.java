package io.jofka.node.tier.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.TopicSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What tiering adds to the controller, with Kafka's rules for the settings of tiered topics. Pure. */
public final class TierRules implements FeatureRules {
    private static final String ENABLE = "remote.storage.enable";
    private static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    @Override
    public String table() {
        return TierTables.STATE;
    }

    @Override
    public Optional<Decision<?>> decide(MetadataImage image, MetadataLimits limits, MetadataCommand<?> command) {
        return command instanceof MetadataCommand.CommitRemote commit
                ? Optional.of(TierDecisions.commit(image, commit))
                : Optional.empty();
    }

    @Override
    public Optional<String> newTopicProblem(MetadataImage image, EffectiveConfigs defaults, NewTopic topic) {
        return isEnabled(image, topic.configs())
                ? problem(topic.name(), defaults.settings(image, topic.configs()))
                : Optional.empty();
    }

    @Override
    public void createTopic(MetadataImage image, NewTopic topic, List<MetadataRecord> records) {
        if (isEnabled(image, topic.configs())) {
            TierDecisions.activate(image, topic.id(), records);
        }
    }

    @Override
    public void deleteTopic(MetadataImage image, TopicImage topic, List<MetadataRecord> records) {
        TierDecisions.retire(image, topic, records);
    }

    /** Without a store, the key is stored without effect, until it is set again in a cluster that has one. */
    private static boolean isEnabled(MetadataImage image, Map<String, String> configs) {
        return isTrue(configs, ENABLE) && TierTables.generation(image).isPresent();
    }

    private static boolean isTrue(Map<String, String> configs, String key) {
        return Boolean.parseBoolean(configs.getOrDefault(key, "").strip());
    }

    /** Adds the records that turn tiering on or off with a change of settings, or returns why it is refused. */
    @Override
    public Optional<String> alterTopic(
            MetadataImage image,
            EffectiveConfigs defaults,
            TopicImage topic,
            List<ConfigOp> ops,
            Map<String, String> after,
            List<MetadataRecord> records) {
        if (TierTables.activation(image, topic.id()).isPresent()) {
            if (isEnabled(image, after)) {
                return problem(topic.name(), defaults.settings(image, after));
            }
            if (!isTrue(after, DELETE_ON_DISABLE)) {
                return Optional.of("Turning " + ENABLE + " off deletes the remote records, so it needs "
                        + DELETE_ON_DISABLE + "=true. To keep them and stop uploads, set remote.log.copy.disable=true");
            }
            if (wouldLoseRetainedRecords(image, topic, defaults.settings(image, after))) {
                return Optional.of(
                        "Local retention keeps all records of this topic, but a replica that has moved or was restored has the older ones only"
                                + " in the store, and turning " + ENABLE
                                + " off would delete them. To keep them and stop uploads, set"
                                + " remote.log.copy.disable=true. To give them up, also set local.retention.ms=0");
            }
            TierDecisions.retire(image, topic, records);
        } else if (isEnabled(image, after)
                && ops.stream().anyMatch(op -> op.key().equals(ENABLE))) {
            Optional<String> problem = problem(topic.name(), defaults.settings(image, after));
            if (problem.isPresent()) {
                return problem;
            }
            TierDecisions.activate(image, topic.id(), records);
        }
        return Optional.empty();
    }

    /** The metadata does not say where the local logs start, so any remote record may be the only copy. */
    private static boolean wouldLoseRetainedRecords(MetadataImage image, TopicImage topic, TopicSettings settings) {
        return settings.tiering().localRetentionMs() == settings.retentionMs()
                && settings.tiering().localRetentionBytes() == settings.retentionBytes()
                && topic.partitions().stream()
                        .flatMap(partition ->
                                TierTables.log(image, new TopicPartition(topic.id(), partition.partition())).stream())
                        .anyMatch(RemoteLog::hasRecords);
    }

    /** Why a tiered topic cannot have these settings, whose values are valid one by one. */
    private static Optional<String> problem(String topic, TopicSettings settings) {
        if (settings.compact() || TopicNames.isInternal(topic)) {
            return Optional.of(ENABLE + "=true is not supported for compacted or internal topics");
        }
        TopicSettings.Tiering local = settings.tiering();
        if (local.copyDisabled()
                && (local.localRetentionMs() != settings.retentionMs()
                        || local.localRetentionBytes() != settings.retentionBytes())) {
            return Optional.of(
                    "With remote.log.copy.disable=true, local.retention.ms and local.retention.bytes must be -2, or equal retention.ms and retention.bytes");
        }
        return exceeds("local.retention.ms", local.localRetentionMs(), "retention.ms", settings.retentionMs())
                .or(() -> exceeds(
                        "local.retention.bytes",
                        local.localRetentionBytes(),
                        "retention.bytes",
                        settings.retentionBytes()))
                .or(() -> exceeds(
                        "remote.copy.lag.ms",
                        Math.max(0, local.copyLagMs()),
                        "local.retention.ms",
                        local.localRetentionMs()))
                .or(() -> exceeds(
                        "remote.copy.lag.bytes",
                        Math.max(0, local.copyLagBytes()),
                        "local.retention.bytes",
                        local.localRetentionBytes()));
    }

    /** Negative values are unlimited. */
    private static Optional<String> exceeds(String key, long value, String limitKey, long limit) {
        return limit >= 0 && (value < 0 || value > limit)
                ? Optional.of(key + " (" + (value < 0 ? "unlimited" : value) + ") must not exceed " + limitKey + " ("
                        + limit + ")")
                : Optional.empty();
    }
}
