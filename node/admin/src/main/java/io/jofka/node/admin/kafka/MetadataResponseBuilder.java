package io.jofka.node.admin.kafka;

import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Builds a metadata response in the requested version. Owned by one thread. */
final class MetadataResponseBuilder {
    private static final short FIRST_WITH_LISTENER_NOT_FOUND = 6;
    private static final short FIRST_CLUSTER_OPERATIONS = 8;
    private static final short LAST_CLUSTER_OPERATIONS = 10;

    private final BrokerEndpoints endpoints;
    private final short version;
    private final RequestContext call;
    private final boolean withOperations;
    private final MetadataResponseData response = new MetadataResponseData();

    MetadataResponseBuilder(BrokerEndpoints endpoints, MetadataRequestData request, RequestContext call, int nodeId) {
        this.endpoints = endpoints;
        this.call = call;
        this.version = call.version();
        this.withOperations = version >= FIRST_CLUSTER_OPERATIONS && request.includeTopicAuthorizedOperations();
        for (BrokerEndpoints.Broker broker : endpoints.all(false)) {
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(broker.id())
                            .setHost(broker.host())
                            .setPort(broker.port())
                            .setRack(broker.rack()));
        }
        response.setClusterId(endpoints.image().clusterId()).setControllerId(endpoints.controller(nodeId));
        boolean clusterOperations = version >= FIRST_CLUSTER_OPERATIONS
                && version <= LAST_CLUSTER_OPERATIONS
                && request.includeClusterAuthorizedOperations();
        if (clusterOperations) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(call));
        }
    }

    MetadataResponseData build() {
        return response;
    }

    void addTopic(TopicImage topic) {
        MetadataResponseTopic answer = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicIds.of(topic.id()))
                .setIsInternal(topic.internal())
                .setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(withOperations, call, topic.name()));
        for (PartitionImage partition : topic.partitions()) {
            Errors error = leaderError(partition);
            answer.partitions()
                    .add(new MetadataResponsePartition()
                            .setErrorCode(error.code())
                            .setPartitionIndex(partition.partition())
                            .setLeaderId(error == Errors.NONE ? partition.leader() : -1)
                            .setLeaderEpoch(partition.leaderEpoch())
                            .setReplicaNodes(partition.replicas())
                            .setIsrNodes(partition.isr())
                            .setOfflineReplicas(endpoints.offline(partition.replicas())));
        }
        response.topics().add(answer);
    }

    /** Clients of old versions do not know {@link Errors#LISTENER_NOT_FOUND}. */
    private Errors leaderError(PartitionImage partition) {
        Errors error = endpoints.leaderError(partition.leader());
        return error == Errors.LISTENER_NOT_FOUND && version < FIRST_WITH_LISTENER_NOT_FOUND
                ? Errors.LEADER_NOT_AVAILABLE
                : error;
    }

    void addMissing(String name, Errors error) {
        response.topics()
                .add(failed(name, error)
                        .setIsInternal(TopicNames.isInternal(name))
                        .setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(withOperations, call, name)));
    }

    void addDenied(String name) {
        response.topics().add(failed(name, Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    /** The response to a request that names a topic in a way that its version does not allow. */
    static MetadataResponseData invalid(MetadataRequestData request) {
        MetadataResponseData rejection = new MetadataResponseData().setErrorCode(Errors.INVALID_REQUEST.code());
        request.topics()
                .forEach(topic -> rejection
                        .topics()
                        .add(failed(topic.name() == null ? "" : topic.name(), Errors.INVALID_REQUEST)
                                .setTopicId(topic.topicId())));
        return rejection;
    }

    private static MetadataResponseTopic failed(String name, Errors error) {
        return new MetadataResponseTopic().setName(name).setErrorCode(error.code());
    }

    void addIdError(Uuid id, Errors error) {
        response.topics()
                .add(new MetadataResponseTopic().setName(null).setTopicId(id).setErrorCode(error.code()));
    }
}
