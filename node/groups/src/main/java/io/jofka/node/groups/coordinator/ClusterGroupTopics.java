package io.jofka.node.groups.coordinator;

import io.jofka.node.access.AclIndex;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.groups.message.StreamsSettings;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.GroupConfigs;
import java.util.Optional;
import java.util.OptionalInt;

/** The topics of a cluster image and the settings of groups, as groups see them. Immutable. */
public final class ClusterGroupTopics extends ClusterTopics implements GroupTopics {
    private static final int EPOCHS_PER_LOSS = 100_000;
    private static final int MAX_MIN_EPOCH = 2_000_000_000;

    private final ClusterImage image;
    private final EffectiveConfigs configs;

    public ClusterGroupTopics(ClusterImage image, EffectiveConfigs configs) {
        super(image);
        this.image = image;
        this.configs = configs;
    }

    @Override
    public AclIndex acls() {
        return image.access().acls();
    }

    @Override
    public OptionalInt sessionTimeoutMs(String group) {
        return number(group, GroupConfigs.SESSION_TIMEOUT);
    }

    @Override
    public OptionalInt heartbeatMs(String group) {
        return number(group, GroupConfigs.HEARTBEAT_INTERVAL);
    }

    @Override
    public StreamsSettings streams(String group) {
        StreamsSettings defaults = StreamsSettings.DEFAULTS;
        return new StreamsSettings(
                number(group, GroupConfigs.STREAMS_SESSION_TIMEOUT),
                number(group, GroupConfigs.STREAMS_HEARTBEAT_INTERVAL),
                number(group, GroupConfigs.STANDBYS).orElse(defaults.standbys()),
                number(group, GroupConfigs.WARMUPS).orElse(defaults.warmups()),
                configs.groupValue(image, group, GroupConfigs.RECOVERY_LAG)
                        .map(Long::parseLong)
                        .orElse(defaults.recoveryLag()),
                number(group, GroupConfigs.TASK_OFFSET_INTERVAL).orElse(defaults.offsetsEveryMs()));
    }

    private OptionalInt number(String group, ConfigKey key) {
        Optional<String> value = configs.groupValue(image, group, key);
        return value.isPresent() ? OptionalInt.of(Integer.parseInt(value.get())) : OptionalInt.empty();
    }

    /** Epochs move to a new range with the producer ids, which are all that every kind of backup has of the cluster's history. */
    @Override
    public int minEpoch() {
        long elections = image.topic(CoordinatorConfig.TOPIC)
                .map(topic -> OffsetGaps.count(image, topic.id()))
                .orElse(0);
        return (int) Math.min(
                MAX_MIN_EPOCH,
                EPOCHS_PER_LOSS * (elections + RecoveryMargins.OFFSET_GAPS * RecoveryMargins.producerIdRange(image)));
    }
}
