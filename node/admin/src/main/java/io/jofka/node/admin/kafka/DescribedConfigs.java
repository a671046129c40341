package io.jofka.node.admin.kafka;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.BindAddress;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.StartConfig;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Settings as a Kafka client sees them, also for other APIs that show Kafka's view. Thread-safe. */
public record DescribedConfigs(EffectiveConfigs effective, MetadataImages images, KafkaConfig node) {
    /**
     * @param value null if it is sensitive
     * @param source as Kafka's admin client names it
     */
    public record Setting(String name, @Nullable String value, String source) {}

    public record Entry(Setting setting, boolean isReadOnly, boolean isSensitive, List<Setting> synonyms) {}

    public List<Entry> topic(TopicImage topic) {
        return entries(configs().ofTopic(topic).stream().map(ConfigEntries::ofTopic));
    }

    /** The defaults that are set for all nodes. */
    public List<Entry> cluster() {
        return entries(ofAllNodes().stream());
    }

    /** {@link #effective} must be that of the given node. Settings that only apply at startup are known only for this one. */
    public List<Entry> broker(int id) {
        return entries(
                id == node.nodeId()
                        ? ofThisNode().stream()
                        : configs().ofNode(Integer.toString(id)).stream().map(ConfigEntries::of));
    }

    private static List<Entry> entries(Stream<DescribeConfigsResourceResult> configs) {
        return configs.map(config -> new Entry(
                        setting(config.name(), config.value(), config.configSource()),
                        config.readOnly(),
                        config.isSensitive(),
                        config.synonyms().stream()
                                .map(other -> setting(other.name(), other.value(), other.source()))
                                .toList()))
                .toList();
    }

    private static Setting setting(String name, @Nullable String value, byte source) {
        return new Setting(name, value, ConfigSource.forId(source).source().name());
    }

    private KafkaConfigs configs() {
        return new KafkaConfigs(effective, images);
    }

    List<DescribeConfigsResourceResult> ofAllNodes() {
        return configs().ofNode("").stream()
                .filter(config -> config.source() == EffectiveConfig.Source.CLUSTER)
                .map(ConfigEntries::ofCluster)
                .toList();
    }

    List<DescribeConfigsResourceResult> ofThisNode() {
        Map<String, DescribeConfigsResourceResult> all = new LinkedHashMap<>();
        configs()
                .ofNode(Integer.toString(node.nodeId()))
                .forEach(config -> all.put(config.key().name(), ConfigEntries.of(config)));
        for (StartConfig config : node.startConfigs()) {
            all.merge(config.name(), ConfigEntries.of(config), (changed, atStart) -> {
                changed.synonyms().addAll(atStart.synonyms());
                return changed;
            });
        }
        images.current()
                .node(node.nodeId())
                .map(self -> advertised(self.listeners()))
                .filter(addresses -> !addresses.isEmpty())
                .map(addresses -> new StartConfig(
                        "advertised.listeners",
                        ValueType.LIST,
                        addresses,
                        "jofka.advertised-address",
                        true,
                        Optional.empty()))
                .ifPresent(config -> all.put(config.name(), ConfigEntries.of(config)));
        return List.copyOf(all.values());
    }

    private String advertised(Map<String, Endpoint> endpoints) {
        List<String> addresses = new ArrayList<>();
        for (BindAddress bind : node.binds()) {
            Endpoint endpoint = endpoints.get(bind.listener());
            if (endpoint != null) {
                addresses.add(StartConfig.listener(bind, endpoint.host(), endpoint.port()));
            }
        }
        return String.join(",", addresses);
    }
}
