package io.jofka.node.kafka;

import java.util.List;

/**
 * Configuration of the Kafka protocol.
 *
 * @param binds one per listener, {@link #LISTENER} among them
 * @param nodeId id of this node as seen by clients
 * @param startConfigs startup configuration of the node, which clients can read
 */
public record KafkaConfig(List<BindAddress> binds, int nodeId, KafkaLimits limits, List<StartConfig> startConfigs) {
    /** The name of the listener that every broker has. */
    public static final String LISTENER = "kafka";

    public KafkaConfig {
        binds = List.copyOf(binds);
        startConfigs = List.copyOf(startConfigs);
    }

    public static KafkaConfig defaults() {
        return new KafkaConfig(
                List.of(new BindAddress(LISTENER, "127.0.0.1", 9092)), 1, KafkaLimits.defaults(), List.of());
    }

    public KafkaConfig listeningOn(List<BindAddress> newBinds) {
        return new KafkaConfig(newBinds, nodeId, limits, startConfigs);
    }

    public KafkaConfig withNodeId(int newNodeId) {
        return new KafkaConfig(binds, newNodeId, limits, startConfigs);
    }

    public KafkaConfig withLimits(KafkaLimits newLimits) {
        return new KafkaConfig(binds, nodeId, newLimits, startConfigs);
    }

    public KafkaConfig withStartConfigs(List<StartConfig> newStartConfigs) {
        return new KafkaConfig(binds, nodeId, limits, newStartConfigs);
    }
}
