package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The weakest settings that a partition's leader may have, whichever node leads. Nodes can have settings of their own,
 * and decisions about partitions must hold under all of them. Confined to one decision.
 */
final class WeakestSettings {
    static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";

    private static final ConfigKey MIN_ISR =
            TopicConfigKeys.table().key(MIN_INSYNC_REPLICAS).orElseThrow();
    private static final ConfigKey DURABILITY =
            TopicConfigKeys.table().key("durability").orElseThrow();

    private final ClusterImage image;
    private @Nullable Integer minIsr;
    private @Nullable Boolean forced;

    WeakestSettings(ClusterImage image) {
        this.image = image;
    }

    /** Number of in-sync replicas below which no leader of the topic commits records. */
    int minInsyncReplicas(TopicImage topic) {
        String own = topic.configs().get(MIN_ISR.name());
        if (own != null) {
            return Integer.parseInt(own.strip());
        }
        Integer known = minIsr;
        if (known == null) {
            known = values(MIN_ISR).stream().mapToInt(Integer::parseInt).min().orElse(1);
            minIsr = known;
        }
        return known;
    }

    /** Whether all acknowledged records are flushed to disk on every in-sync replica. */
    boolean forced(TopicImage topic) {
        String own = topic.configs().get(DURABILITY.name());
        if (own != null) {
            return own.strip().equals("forced");
        }
        Boolean known = forced;
        if (known == null) {
            known = values(DURABILITY).stream().allMatch("forced"::equals);
            forced = known;
        }
        return known;
    }

    /** The value on each node for a topic without its own setting. */
    private List<String> values(ConfigKey key) {
        return image.nodes().stream()
                .filter(NodeImage::broker)
                .map(node -> new EffectiveConfigs(node.id(), Map.of())
                        .topicValue(image, Map.of(), key)
                        .strip())
                .toList();
    }
}
