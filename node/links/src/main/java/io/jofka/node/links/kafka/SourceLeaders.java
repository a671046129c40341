package io.jofka.node.links.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/** Knows which broker of the source leads each partition, and asks again when a leader has failed. Not thread-safe. */
final class SourceLeaders {
    private static final int RETRY_BACKOFF_MS = 250;
    private static final int GIVE_UP_MS = 30_000;

    /** @param topicId zero if the source has no topic ids */
    record Leader(Node node, Optional<Integer> epoch, Uuid topicId) {}

    private final NetworkClient client;
    private final String clusterId;
    private final Map<SourcePartition, Leader> leaders = new HashMap<>();

    /** The first is the bootstrap server. Their ids are negative, so that they have connections of their own. */
    private final List<Node> servers = new ArrayList<>();

    private int nextServer;
    private boolean isAsking;
    private long askedMs;

    /** Since when the source has not answered; 0 if it has. */
    private long waitingSinceMs;

    SourceLeaders(NetworkClient client, Node bootstrap, String clusterId) {
        this.client = client;
        this.clusterId = clusterId;
        servers.add(new Node(-1, bootstrap.host(), bootstrap.port()));
    }

    Optional<Leader> of(SourcePartition partition) {
        return Optional.ofNullable(leaders.get(partition));
    }

    /** A partition has a leader again only after a new look at the metadata, which also checks the cluster's id. */
    void forget(SourceRequest request, String reason) {
        leaders.remove(request.source());
        request.interrupted(reason);
    }

    /** Sends a request for the metadata if one of the partitions has no leader. */
    void refresh(List<? extends SourceRequest> requests, long nowMs) {
        if (isAsking || nowMs - askedMs < RETRY_BACKOFF_MS) {
            return;
        }
        List<String> topics = requests.stream()
                .map(SourceRequest::source)
                .filter(partition -> !leaders.containsKey(partition))
                .map(SourcePartition::topic)
                .distinct()
                .toList();
        waitingSinceMs = topics.isEmpty() ? 0 : waitingSinceMs == 0 ? nowMs : waitingSinceMs;
        if (topics.isEmpty()) {
            return;
        } else if (nowMs - waitingSinceMs > GIVE_UP_MS) {
            throw new SourceException("No broker of the source answers.");
        }
        Node server = servers.get(nextServer % servers.size());
        SourceFetcher.requireLogin(client, server);
        if (client.connectionFailed(server)) {
            nextServer++;
            askedMs = nowMs;
        }
        if (client.ready(server, nowMs)) {
            client.send(
                    client.newClientRequest(server.idString(), new MetadataRequest.Builder(topics, false), nowMs, true),
                    nowMs);
            isAsking = true;
            askedMs = nowMs;
        }
    }

    /** Gives a leader to the partitions that have none. */
    void onResponse(ClientResponse response, List<? extends SourceRequest> requests) {
        isAsking = false;
        if (!(response.responseBody() instanceof MetadataResponse metadata)) {
            return;
        }
        if (!clusterId.equals(metadata.clusterId())) {
            throw SourceException.otherCluster(clusterId, metadata.clusterId());
        }
        waitingSinceMs = 0;
        servers.subList(1, servers.size()).clear();
        metadata.brokers().forEach(broker -> servers.add(new Node(-2 - broker.id(), broker.host(), broker.port())));
        Map<String, MetadataResponse.TopicMetadata> topics = new HashMap<>();
        Map<SourcePartition, MetadataResponse.PartitionMetadata> partitions = new HashMap<>();
        for (MetadataResponse.TopicMetadata topic : metadata.topicMetadata()) {
            topics.put(topic.topic(), topic);
            topic.partitionMetadata().forEach(one -> partitions.put(SourcePartition.of(one.topicPartition), one));
        }
        for (SourceRequest request : requests) {
            MetadataResponse.TopicMetadata topic = topics.get(request.source().topic());
            if (topic != null && !leaders.containsKey(request.source())) {
                assign(request, topic, Optional.ofNullable(partitions.get(request.source())), metadata);
            }
        }
    }

    private void assign(
            SourceRequest request,
            MetadataResponse.TopicMetadata topic,
            Optional<MetadataResponse.PartitionMetadata> partition,
            MetadataResponse metadata) {
        Optional<Node> node = partition.flatMap(one -> one.leaderId).map(metadata.brokersById()::get);
        if (topic.error() != Errors.NONE) {
            request.interrupted("the source responds with " + topic.error());
        } else if (!request.sourceTopicId().isEmpty()
                && !request.sourceTopicId().equals(SourceTopic.idOf(topic.topicId()))) {
            request.interrupted("the source has created the topic again");
        } else if (node.isEmpty()) {
            request.interrupted("it has no leader at the source");
        } else {
            Optional<Integer> epoch =
                    metadata.hasReliableLeaderEpochs() ? partition.orElseThrow().leaderEpoch : Optional.empty();
            leaders.put(request.source(), new Leader(node.get(), epoch, topic.topicId()));
        }
    }

    /** Forgets the partitions that are no longer copied here, whose topics may return with another id. */
    void retain(Set<SourcePartition> copied) {
        leaders.keySet().retainAll(copied);
    }
}
