package io.jofka.node.metadata;

import io.jofka.node.metadata.EffectiveConfig.Setting;
import io.jofka.node.metadata.EffectiveConfig.Source;
import io.jofka.node.metadata.config.ClientMetricsConfigs;
import io.jofka.node.metadata.config.ConfigCheck;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.ConfigTable;
import io.jofka.node.metadata.config.GroupConfigs;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.metadata.config.TopicConfigKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the configuration on one node. Topic settings come first, then the dynamic settings of the node and of the
 * cluster, then the node's startup configuration, then the built-in default. Immutable, thread-safe, pure.
 */
public final class EffectiveConfigs {
    private static final String FOREVER_MS = Long.toString(Long.MAX_VALUE / 4);
    private static final Map<String, String> KEEP_ALL = Map.of(
            "retention.ms", "-1",
            "retention.bytes", "-1",
            "local.retention.ms", "-1",
            "local.retention.bytes", "-1",
            "min.compaction.lag.ms", FOREVER_MS,
            "max.compaction.lag.ms", FOREVER_MS);

    private final String nodeId;
    private final Map<String, String> startValues;
    private final ConfigTable groupKeys;

    /** @param startValues keys of {@link NodeConfigKeys} and {@link StartKeys} that were set at the start; valid */
    public EffectiveConfigs(int nodeId, Map<String, String> startValues) {
        this(Integer.toString(nodeId), startValues, GroupConfigs.table());
    }

    private EffectiveConfigs(String nodeId, Map<String, String> startValues, ConfigTable groupKeys) {
        this.nodeId = nodeId;
        this.startValues = Map.copyOf(startValues);
        this.groupKeys = groupKeys;
    }

    /** Also knows the keys of these features. */
    public EffectiveConfigs with(List<FeatureRules> features) {
        return new EffectiveConfigs(
                nodeId,
                startValues,
                GroupConfigs.with(features.stream().flatMap(feature -> feature.groupKeys().stream())));
    }

    public ConfigTable table(NamedConfigs kind) {
        return switch (kind) {
            case GROUP -> groupKeys;
            case CLIENT_METRICS -> ClientMetricsConfigs.table();
        };
    }

    /** All keys of a topic, in the order of the table. */
    public List<EffectiveConfig> topic(ClusterImage image, TopicImage topic) {
        List<EffectiveConfig> all = new ArrayList<>();
        for (ConfigKey key : TopicConfigKeys.table().keys()) {
            List<Setting> settings = new ArrayList<>();
            add(settings, key.name(), topic.configs(), Source.TOPIC);
            addNodeSettings(settings, image, key.nodeKey(), nodeId);
            all.add(effective(key, settings));
        }
        return all;
    }

    /** All dynamic keys of a node; the empty id is the cluster-wide default. */
    public List<EffectiveConfig> node(ClusterImage image, String id) {
        List<EffectiveConfig> all = new ArrayList<>();
        for (ConfigKey key : NodeConfigKeys.table().keys()) {
            List<Setting> settings = new ArrayList<>();
            addNodeSettings(settings, image, key.name(), id);
            all.add(effective(inCluster(image, key), settings));
        }
        return all;
    }

    /** The keys of {@link OtherBrokerKeys} that were set for a node, or with the empty id for all. They have no default. */
    public List<EffectiveConfig> otherBrokerKeys(ClusterImage image, String id) {
        return Stream.concat(image.nodeConfigs(id).keySet().stream(), image.nodeConfigs("").keySet().stream())
                .distinct()
                .sorted()
                .flatMap(name -> OtherBrokerKeys.key(name).stream())
                .map(key -> {
                    List<Setting> settings = new ArrayList<>();
                    addNodeSettings(settings, image, key.name(), id);
                    Setting first = settings.getFirst();
                    return new EffectiveConfig(key, first.value(), first.source(), List.copyOf(settings));
                })
                .toList();
    }

    /** The value of one of {@link OtherBrokerKeys} on this node: that of the start, unless it was changed since. */
    public long nodeNumber(ClusterImage image, ConfigKey key, long atStart) {
        return nodeValue(image, key.name()).map(Long::parseLong).orElse(atStart);
    }

    /** All keys of a resource that is neither a topic nor a node. */
    public List<EffectiveConfig> named(ClusterImage image, NamedConfigs kind, String name) {
        List<EffectiveConfig> all = new ArrayList<>();
        for (ConfigKey key : table(kind).keys()) {
            List<Setting> settings = new ArrayList<>();
            add(settings, key.name(), image.nodeConfigs(kind.key(name)), kind.source());
            addNodeSettings(settings, image, key.nodeKey(), nodeId);
            all.add(effective(key, settings));
        }
        return all;
    }

    /** The value set for a group or for all groups, within this node's limits; empty if the built-in default applies. */
    public Optional<String> groupValue(ClusterImage image, String group, ConfigKey key) {
        String own = image.nodeConfigs(NamedConfigs.GROUP.key(group)).get(key.name());
        Optional<String> set = own != null ? Optional.of(own) : nodeValue(image, key.nodeKey());
        String value = withinLimits(key, set.orElse(key.defaultValue()));
        return set.isEmpty() && value.equals(key.defaultValue()) ? Optional.empty() : Optional.of(value);
    }

    /** The value of a key at the start of this node. */
    public String startValue(ConfigKey key) {
        return startValues.getOrDefault(key.name(), key.defaultValue());
    }

    public int startNumber(ConfigKey key) {
        return Integer.parseInt(startValue(key));
    }

    /** Why this node does not delete topics; empty if it does. */
    public Optional<String> deletionRejection() {
        return Boolean.parseBoolean(startValue(StartKeys.DELETE_TOPICS))
                ? Optional.empty()
                : Optional.of(
                        "Topics cannot be deleted: node " + nodeId + " was started with delete.topic.enable=false");
    }

    /** The nearest value that this node's limits allow. They may have changed since the value was set. */
    public String withinLimits(ConfigKey key, String value) {
        return StartKeys.limitsOf(key)
                .map(limits -> Math.clamp(Long.parseLong(value), startNumber(limits.min()), startNumber(limits.max())))
                .map(String::valueOf)
                .orElse(value);
    }

    /** What is wrong with a new value, as a sentence that can follow the key's name; empty if it is valid. */
    public Optional<String> problem(ConfigKey key, String value) {
        return StartKeys.limitsOf(key)
                .<ConfigCheck>map(
                        limits -> new ConfigCheck.IntegerRange(startNumber(limits.min()), startNumber(limits.max())))
                .orElse(key.check())
                .problem(value);
    }

    /** The effective value of a topic's key. */
    public String topicValue(ClusterImage image, Map<String, String> topicConfigs, ConfigKey key) {
        String own = topicConfigs.get(key.name());
        return own != null ? own : nodeValue(image, key.nodeKey()).orElse(key.defaultValue());
    }

    /** The effective value of a key on this node. */
    public String nodeValue(ClusterImage image, ConfigKey key) {
        return nodeValue(image, key.name())
                .orElseGet(() -> inCluster(image, key).defaultValue());
    }

    /** Whether a dynamic key is set for this node, in any way. */
    public boolean isSet(ClusterImage image, String name) {
        return nodeValue(image, name).isPresent();
    }

    /** Lowers the default replication factor to 1 if there are too few brokers, counting offline ones. */
    private static ConfigKey inCluster(ClusterImage image, ConfigKey key) {
        boolean isTooHigh = key.name().equals(NodeConfigKeys.DEFAULT_REPLICATION_FACTOR)
                && image.nodes().stream().filter(NodeImage::takesReplicas).count()
                        < Integer.parseInt(key.defaultValue());
        return isTooHigh
                ? new ConfigKey(
                        key.name(), key.type(), "1", key.check(), key.nodeKey(), key.effect(), key.doc(), key.reason())
                : key;
    }

    /** The effective settings of a topic. Topics without their own settings should share one result. */
    public TopicSettings settings(ClusterImage image, Map<String, String> topicConfigs) {
        Map<String, String> fixed = isRecovering(image) ? KEEP_ALL : Map.of();
        return TopicSettings.of(key -> fixed.getOrDefault(key.name(), topicValue(image, topicConfigs, key)));
    }

    /** Whether recovery mode is on, in which the metadata may be older than the partition logs. */
    public boolean isRecovering(ClusterImage image) {
        return nodeValue(image, NodeConfigKeys.RECOVERY_MODE)
                .filter(Boolean::parseBoolean)
                .isPresent();
    }

    private Optional<String> nodeValue(ClusterImage image, String name) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        String value = image.nodeConfigs(nodeId).get(name);
        if (value == null) {
            value = image.nodeConfigs("").get(name);
        }
        if (value == null) {
            value = startValues.get(name);
        }
        return Optional.ofNullable(value);
    }

    private void addNodeSettings(List<Setting> settings, ClusterImage image, String name, String id) {
        if (name.isEmpty()) {
            return;
        }
        if (!id.isEmpty() && !NodeConfigKeys.SECURITY.contains(name)) {
            add(settings, name, image.nodeConfigs(id), Source.NODE);
        }
        add(settings, name, image.nodeConfigs(""), Source.CLUSTER);
        if (id.isEmpty() || id.equals(nodeId)) {
            add(settings, name, startValues, Source.STATIC);
        }
    }

    private static void add(List<Setting> settings, String name, Map<String, String> values, Source source) {
        String value = values.get(name);
        if (value != null) {
            settings.add(new Setting(name, value, source));
        }
    }

    private EffectiveConfig effective(ConfigKey key, List<Setting> settings) {
        String name = key.nodeKey().isEmpty() ? key.name() : key.nodeKey();
        settings.add(new Setting(name, key.defaultValue(), Source.DEFAULT));
        Setting first = settings.getFirst();
        return new EffectiveConfig(key, withinLimits(key, first.value()), first.source(), List.copyOf(settings));
    }
}
