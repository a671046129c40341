package io.jofka.node.controller.runtime;

import static io.jofka.node.common.Bounds.requireInRange;

import io.jofka.node.consensus.RaftConfig;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.MetadataLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Settings for the cluster metadata on a node.
 *
 * @param raft the metadata log; its folder also contains the H2 images
 * @param rack the node's rack; empty if not set
 * @param broker whether this node stores partitions
 * @param controller whether this node is a voter of the metadata log
 * @param singleNode whether this node is the only one in the cluster
 * @param logDirectories ids of the log directories
 * @param startConfigs node configuration keys set at startup; already validated
 * @param limits limits for topics and partitions
 * @param maxWaiting maximum number of commands waiting for the controller, 1 to 1,000,000; more are rejected as
 *     overloaded
 * @param snapshotBytes size of new records after which a snapshot is taken, 1 KiB to 1 GiB
 * @param snapshotIntervalMs time after which a snapshot is taken if there are new records, 1 s to 7 days
 * @param producerIdBlock number of producer ids per block, 1 to 1,000,000
 * @param startTimeoutMs how long startup waits for a leader, 1 s to 1 h
 * @param heartbeats heartbeat and session settings
 * @param features what the features add to the decisions
 */
public record MetadataPlaneConfig(
        RaftConfig raft,
        String rack,
        boolean broker,
        boolean controller,
        boolean singleNode,
        List<UUID> logDirectories,
        Map<String, String> startConfigs,
        MetadataLimits limits,
        int maxWaiting,
        long snapshotBytes,
        long snapshotIntervalMs,
        int producerIdBlock,
        int startTimeoutMs,
        HeartbeatConfig heartbeats,
        List<FeatureRules> features) {
    public MetadataPlaneConfig {
        requireInRange("maxWaiting", maxWaiting, 1, 1_000_000);
        requireInRange("snapshotBytes", snapshotBytes, 1 << 10, 1 << 30);
        requireInRange("snapshotIntervalMs", snapshotIntervalMs, 1_000, 7L * 24 * 3_600_000);
        requireInRange("producerIdBlock", producerIdBlock, 1, 1_000_000);
        requireInRange("startTimeoutMs", startTimeoutMs, 1_000, 3_600_000);
        logDirectories = List.copyOf(logDirectories);
        startConfigs = Map.copyOf(startConfigs);
    }

    public static MetadataPlaneConfig defaults(Path directory, int nodeId) {
        return new MetadataPlaneConfig(
                RaftConfig.defaults(directory, nodeId),
                "",
                true,
                true,
                true,
                List.of(),
                Map.of(),
                MetadataLimits.defaults(),
                10_000,
                20 << 20,
                3_600_000,
                1_000,
                30_000,
                HeartbeatConfig.defaults(),
                List.of());
    }
}
