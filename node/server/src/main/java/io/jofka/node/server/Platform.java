package io.jofka.node.server;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ClusterMetrics;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.DenialLog;
import io.jofka.node.security.Sessions;
import io.jofka.node.security.UserAccounts;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The services with which features answer requests. All reach the whole cluster, and are thread-safe.
 *
 * @param version of this build
 * @param internalProduce appends that do not count as the traffic of clients
 * @param kafka the Kafka listener's limits and addresses
 * @param data what the routes of the REST data path share
 */
public record Platform(
        NodeContext node,
        String version,
        MetadataServices metadata,
        PartitionServices partitions,
        ProduceService internalProduce,
        ProducerIds producerIds,
        Network net,
        Security security,
        KafkaConfig kafka,
        DataContext data,
        TrafficListener traffic,
        ClusterMetrics stats) {
    /** @param audit takes changes that are not in the metadata */
    public record Security(
            AccessControl control,
            UserAccounts users,
            Sessions sessions,
            DenialLog denials,
            Consumer<ClientChange> audit) {}

    public int nodeId() {
        return node.nodeId();
    }

    public Clock clock() {
        return node.clock();
    }

    public MetadataImages images() {
        return metadata.images();
    }

    /** Ids of all registered nodes. */
    public List<Integer> nodeIds() {
        return images().current().nodes().stream().map(NodeImage::id).toList();
    }

    /** An empty text if this node knows no such topic. */
    public String topicName(UUID id) {
        return images().current().topic(id).map(TopicImage::name).orElse("");
    }

    /** -1 if this node knows no leader of the partition. */
    public int leader(TopicPartition id) {
        return images().current().partition(id).map(PartitionImage::leader).orElse(-1);
    }
}
