package io.jofka.node.groups.coordinator;

import io.jofka.node.coordinator.ShardCoordinators;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.metadata.EffectiveConfigs;
import java.util.Map;

/**
 * Settings of the coordinators.
 *
 * @param shards number of partitions of a new offsets topic, 1 to 1,000
 * @param maxWaiting requests that may wait for one coordinator, including members that wait for a rebalance
 * @param groups operator settings for groups
 * @param configs settings that apply to groups unless they were changed at run time
 */
public record CoordinatorConfig(int shards, int maxWaiting, GroupSettings groups, EffectiveConfigs configs) {
    private static final int NO_NODE = -1;

    /** Topic that stores groups and their offsets. */
    public static final String TOPIC = "__consumer_offsets";

    /** The partition of {@link #TOPIC} that stores a group. */
    public static int partitionOf(String group, int partitions) {
        return ShardCoordinators.of(group, partitions);
    }

    public static CoordinatorConfig defaults() {
        return new CoordinatorConfig(50, 20_000, GroupSettings.DEFAULTS, new EffectiveConfigs(NO_NODE, Map.of()));
    }
}
