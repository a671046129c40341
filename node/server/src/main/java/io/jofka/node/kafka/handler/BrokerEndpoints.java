package io.jofka.node.kafka.handler;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of an image that a client can use: brokers with an address for the listener that the client is connected
 * to.
 */
public record BrokerEndpoints(ClusterImage image, String listener) {
    /** {@code rack} is null if it is not set, as the protocol requires. */
    public record Broker(
            int id, String host, int port, @Nullable String rack, boolean fenced) {}

    public List<Broker> all(boolean withFenced) {
        List<Broker> brokers = new ArrayList<>();
        for (NodeImage node : image.nodes()) {
            if (withFenced || !node.fenced()) {
                of(node).ifPresent(brokers::add);
            }
        }
        return brokers;
    }

    Optional<Broker> alive(int id) {
        return image.node(id).filter(node -> !node.fenced()).flatMap(this::of);
    }

    /** Where clients find the leader of a partition. */
    public record Leader(int epoch, Broker broker) {}

    /**
     * The leader of a partition that has moved, which a response names so that the client needs no metadata request
     * (KIP-951).
     */
    public Optional<Leader> leader(Optional<TopicImage> topic, int partition) {
        return topic.flatMap(known -> known.partition(partition))
                .flatMap(moved -> alive(moved.leader()).map(broker -> new Leader(moved.leaderEpoch(), broker)));
    }

    /** Whether the client can use the leader of a partition, and otherwise why not. */
    public Errors leaderError(int leader) {
        if (alive(leader).isPresent()) {
            return Errors.NONE;
        }
        boolean online = image.node(leader)
                .filter(node -> node.broker() && !node.fenced())
                .isPresent();
        return online ? Errors.LISTENER_NOT_FOUND : Errors.LEADER_NOT_AVAILABLE;
    }

    private Optional<Broker> of(NodeImage node) {
        Endpoint endpoint = node.endpoints().get(listener);
        if (endpoint == null || !node.broker()) {
            return Optional.empty();
        }
        String rack = node.rack().isEmpty() ? null : node.rack();
        return Optional.of(new Broker(node.id(), endpoint.host(), endpoint.port(), rack, node.fenced()));
    }

    /**
     * The node to which clients send controller requests: this node, which forwards them, or any online broker if this
     * node is fenced.
     */
    public int controller(int nodeId) {
        List<Broker> alive = all(false);
        return alive.stream()
                .map(Broker::id)
                .filter(id -> id == nodeId)
                .findFirst()
                .orElseGet(() -> alive.isEmpty() ? -1 : alive.getFirst().id());
    }

    public List<Integer> offline(List<Integer> replicas) {
        List<Integer> offline = new ArrayList<>(0);
        for (int replica : replicas) {
            if (alive(replica).isEmpty()) {
                offline.add(replica);
            }
        }
        return offline;
    }
}
