package io.jofka.node.coordinator;

import io.jofka.node.group.GroupSettings;
import io.jofka.node.metadata.EffectiveConfigs;
import java.util.Map;

/**
 * Settings of the coordinators.
 *
 * @param shards number of partitions of a new offsets topic, 1 to 1,000
 * @param nodes number of nodes that store partitions, as far as the settings show; the topic gets up to three replicas
 * @param maxWaiting requests that may wait for one coordinator, including members that wait for a rebalance
 * @param appendMs how long an append may take before the coordinator loads its groups again
 * @param groups operator settings for groups
 * @param configs settings that apply to groups unless they were changed at run time
 */
public record CoordinatorConfig(
        int shards, int nodes, int maxWaiting, int appendMs, GroupSettings groups, EffectiveConfigs configs) {
    private static final int NO_NODE = -1;

    /** Topic that stores groups and their offsets. */
    public static final String TOPIC = "__consumer_offsets";

    /** The partition of {@link #TOPIC} that stores a group. */
    public static int partitionOf(String group, int partitions) {
        return ShardCoordinators.of(group, partitions);
    }

    public static CoordinatorConfig defaults() {
        return new CoordinatorConfig(
                50, 1, 20_000, 30_000, GroupSettings.DEFAULTS, new EffectiveConfigs(NO_NODE, Map.of()));
    }
}
