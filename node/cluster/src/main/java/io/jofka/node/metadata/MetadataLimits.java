package io.jofka.node.metadata;

import static io.jofka.node.common.Bounds.requireInRange;

/**
 * Limits of the metadata machine.
 *
 * @param maxPartitionsPerTopic partitions per topic, 1 to 100,000
 * @param maxPartitions partitions of all topics, 1 to 200,000; one batch of the metadata log must be able to hold a
 *     change of each of them
 * @param maxReplicationFactor replicas per partition, 1 to 127
 * @param maxConfigValueLength characters per configuration value, 1 to 65,536
 * @param maxCommandBytes bytes of records that one command may create, at most 7 MiB
 * @param maxChanges partitions that one decision may change, 1 to 20,000: about 2 MB of records; the next decision
 *     continues
 */
public record MetadataLimits(
        int maxPartitionsPerTopic,
        int maxPartitions,
        int maxReplicationFactor,
        int maxConfigValueLength,
        int maxCommandBytes,
        int maxChanges) {
    private static final int MIB = 1 << 20;

    public MetadataLimits {
        requireInRange("maxPartitionsPerTopic", maxPartitionsPerTopic, 1, 100_000);
        requireInRange("maxPartitions", maxPartitions, 1, 200_000);
        requireInRange("maxReplicationFactor", maxReplicationFactor, 1, 127);
        requireInRange("maxConfigValueLength", maxConfigValueLength, 1, 65_536);
        requireInRange("maxCommandBytes", maxCommandBytes, 1, 7 * MIB);
        requireInRange("maxChanges", maxChanges, 1, 20_000);
    }

    public static MetadataLimits defaults() {
        return new MetadataLimits(10_000, 200_000, 16, 32_767, 7 * MIB, 20_000);
    }
}
