package io.jofka.node.admin.kafka;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import io.jofka.node.metadata.config.TopicConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;

/** Effective configurations, and Kafka's names for their sources and types. Thread-safe. */
record KafkaConfigs(EffectiveConfigs effective, MetadataImages images) {
    private static final String TIERS = "remote.storage.enable";

    List<EffectiveConfig> ofTopic(TopicImage topic) {
        return effective.topic(images.current(), topic);
    }

    /** For a topic that may not be in the image because it was only validated or has just been created. */
    List<EffectiveConfig> ofNewTopic(String name, Map<String, String> configs) {
        return effective.topic(
                images.current(), new TopicImage(name, new UUID(0, 0), false, List.of(), configs, -1, -1));
    }

    /** @param id node id, or empty for the cluster-wide defaults */
    List<EffectiveConfig> ofNode(String id) {
        ClusterImage image = images.current();
        return Stream.concat(effective.node(image, id).stream(), effective.otherBrokerKeys(image, id).stream())
                .toList();
    }

    /** For another named resource, such as a group, which does not have to exist. */
    List<EffectiveConfig> of(NamedConfigs kind, String name) {
        return effective.named(images.current(), kind, name);
    }

    /**
     * Why a Kafka client cannot give a topic this value. Tiering without a store is refused only here: REST has always
     * accepted it, and restores backups of topics that have it.
     *
     * @param current the topic's own settings
     */
    static Optional<String> topicProblem(ClusterImage image, String key, String value, Map<String, String> current) {
        boolean turnsOnTiers =
                key.equals(TIERS) && Boolean.parseBoolean(value.strip()) && !Boolean.parseBoolean(current.get(TIERS));
        return turnsOnTiers && TierTables.generation(image).isEmpty()
                ? Optional.of(TIERS + "=true needs an object store: set jofka.tier.url on all nodes")
                : TopicConfigKeys.table().problem(key, value);
    }

    static ConfigSource source(EffectiveConfig.Source source) {
        return switch (source) {
            case TOPIC -> ConfigSource.TOPIC_CONFIG;
            case GROUP -> ConfigSource.GROUP_CONFIG;
            case CLIENT_METRICS -> ConfigSource.CLIENT_METRICS_CONFIG;
            case NODE -> ConfigSource.DYNAMIC_BROKER_CONFIG;
            case CLUSTER -> ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
            case STATIC -> ConfigSource.STATIC_BROKER_CONFIG;
            case DEFAULT -> ConfigSource.DEFAULT_CONFIG;
        };
    }

    static ConfigType type(ValueType type) {
        return switch (type) {
            case BOOLEAN -> ConfigType.BOOLEAN;
            case STRING -> ConfigType.STRING;
            case INT -> ConfigType.INT;
            case LONG -> ConfigType.LONG;
            case DOUBLE -> ConfigType.DOUBLE;
            case LIST -> ConfigType.LIST;
        };
    }
}
