package io.jofka.node.links.sync;

import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.TopicConfigKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings that a copy takes from its source. They are the effective values: a source whose brokers keep records for ever must not get
 * this cluster's default retention at the promotion.
 *
 * @param ignored the topic's own settings at the source that it does not get here
 */
record CopiedConfigs(Map<String, String> values, List<String> ignored) {
    /** Set even if they equal the defaults here, since a later change of those would delete records. */
    private static final Set<String> ALWAYS_SET = Set.of("cleanup.policy", "retention.ms", "retention.bytes");

    static CopiedConfigs of(SourceTopic topic, LinkContext context) {
        ClusterImage image = context.image();
        var defaults = context.platform().metadata().configs();

        Map<String, String> values = new TreeMap<>();
        List<String> ignored = new ArrayList<>();
        new TreeMap<>(topic.configs()).forEach((name, value) -> {
            var key = TopicConfigKeys.table()
                    .key(name)
                    .filter(known -> known.problem(value).isEmpty());
            var here = key.map(known -> known.normalize(defaults.topicValue(image, Map.of(), known)));
            boolean differs = key.isEmpty() || !here.equals(key.map(known -> known.normalize(value)));
            boolean isCopied = LinkedTopics.COPIED_KEYS.contains(name);
            boolean isOwn = topic.ownKeys().contains(name);
            if (key.isPresent() && isCopied) {
                if (differs || ALWAYS_SET.contains(name) || isOwn) {
                    values.put(name, key.get().normalize(value));
                }
            } else if (differs && (isOwn || isCopied || name.equals("min.insync.replicas"))) {
                ignored.add(name + "=" + value);
            }
        });
        return new CopiedConfigs(values, ignored);
    }

    boolean isCompacted() {
        return TopicSettings.of(values).compact();
    }

    /** With the local settings of the link. A compacted topic cannot be tiered. */
    Map<String, String> ofNewTopic(LinkRow link) {
        Map<String, String> all = new HashMap<>(link.getConfigsMap());
        if (isCompacted()) {
            all.remove("remote.storage.enable");
        }
        all.putAll(values);
        return all;
    }

    /** The changes that give a topic the settings of its row. */
    static List<ConfigOp> changes(TopicCopy copy) {
        Map<String, String> wanted = copy.row().getConfigsMap();
        Map<String, String> here = copy.topic().configs();
        return LinkedTopics.COPIED_KEYS.stream()
                .filter(key -> !Objects.equals(wanted.get(key), here.get(key)))
                .map(key -> wanted.containsKey(key)
                        ? new ConfigOp(ConfigOp.Kind.SET, key, wanted.getOrDefault(key, ""))
                        : new ConfigOp(ConfigOp.Kind.DELETE, key, ""))
                .toList();
    }
}
