package io.jofka.node.metadata;

import io.jofka.node.metadata.config.ConfigKey;
import java.util.List;

/**
 * The effective value of a key, and its source.
 *
 * @param overridden all settings of the key by priority: the effective one first, the built-in default last
 */
public record EffectiveConfig(ConfigKey key, String value, Source source, List<Setting> overridden) {
    /** Sources of values, highest priority first. */
    public enum Source {
        /** Set on the topic. */
        TOPIC,
        /** Set on the group. */
        GROUP,
        /** Set on the client metrics subscription. */
        CLIENT_METRICS,
        /** Set at run time for this node. */
        NODE,
        /** Set at run time as the default of all nodes. */
        CLUSTER,
        /** From the node's startup configuration. */
        STATIC,
        /** Built in. */
        DEFAULT
    }

    /** One setting of the key, with the key's name at that source. */
    public record Setting(String name, String value, Source source) {}
}
