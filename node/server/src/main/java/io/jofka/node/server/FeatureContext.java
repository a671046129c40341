package io.jofka.node.server;

import io.jofka.node.broker.replica.Broker;
import io.jofka.node.coordinator.PartitionShardLog;
import io.jofka.node.coordinator.ShardKind;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.settings.Settings;
import java.util.List;

/**
 * What a feature is built from.
 *
 * @param broker the partitions of this node
 * @param expectedBrokers number of brokers according to the settings; they may not have registered yet
 * @param earlier the features that were created before
 */
public record FeatureContext(
        Platform platform,
        Extensions extensions,
        Settings settings,
        Broker broker,
        int expectedBrokers,
        List<NodeFeature> earlier) {
    /** A feature on which this one depends. */
    public <F extends NodeFeature> F feature(Class<F> type) {
        return find(earlier, type);
    }

    public static <F extends NodeFeature> F find(List<NodeFeature> features, Class<F> type) {
        return features.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(type.getSimpleName() + " must be listed earlier"));
    }

    /**
     * An internal topic for state that changes with the traffic.
     *
     * @param shards number of partitions, if the topic does not exist yet
     */
    public <Q, R> ShardedTopic<Q, R> shardedTopic(ShardKind<Q, R> kind, int shards) {
        return new ShardedTopic<>(
                platform.node(),
                platform.metadata(),
                kind,
                PartitionShardLog.of(broker, kind.codec()),
                shards,
                expectedBrokers);
    }
}
