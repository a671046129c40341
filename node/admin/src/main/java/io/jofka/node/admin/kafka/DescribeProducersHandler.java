package io.jofka.node.admin.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** DescribeProducers: the producer state of the replica on this node, whether leader or follower (KIP-664). */
record DescribeProducersHandler(ReplicaDescriptions replicas, MetadataImages images, int nodeId) {
    HandlerReply handle(DescribeProducersRequestData request, RequestContext call) {
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        for (TopicRequest topic : request.topics()) {
            Optional<TopicImage> known = images.current().topic(topic.name());
            boolean permitted = call.permits(ResourceType.TOPIC, topic.name());
            response.topics()
                    .add(new TopicResponse()
                            .setName(topic.name())
                            .setPartitions(topic.partitionIndexes().stream()
                                    .map(index -> permitted
                                            ? partition(topic.name(), known, index)
                                            : new PartitionResponse()
                                                    .setPartitionIndex(index)
                                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()))
                                    .toList()));
        }
        return new HandlerReply.Now(response);
    }

    private PartitionResponse partition(String name, Optional<TopicImage> topic, int index) {
        PartitionResponse response = new PartitionResponse().setPartitionIndex(index);
        Optional<TopicPartition> where = RequestedPartitions.find(topic, index);
        if (where.isEmpty()) {
            boolean valid = TopicNames.problem(name).isEmpty();
            return response.setErrorCode(
                    (valid ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION).code());
        }
        if (!topic.orElseThrow().partitions().get(index).replicas().contains(nodeId)) {
            return response.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
        }
        return response.setActiveProducers(replicas.ownProducers(where.get()).stream()
                .map(producer -> new ProducerState()
                        .setProducerId(producer.producerId())
                        .setProducerEpoch(producer.producerEpoch())
                        .setLastSequence(producer.lastSequence())
                        .setLastTimestamp(producer.lastTimestampMs())
                        .setCoordinatorEpoch(producer.coordinatorEpoch())
                        .setCurrentTxnStartOffset(producer.openTransactionStart()))
                .toList());
    }
}
