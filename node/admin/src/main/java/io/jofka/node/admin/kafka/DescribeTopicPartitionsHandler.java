package io.jofka.node.admin.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** DescribeTopicPartitions (KIP-966): topics sorted by name, in pages. The cursor is the start of the next page. */
record DescribeTopicPartitionsHandler(MetadataImages images) {
    private static final int MAX_PARTITIONS = 2000;

    HandlerReply handle(DescribeTopicPartitionsRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        BrokerEndpoints endpoints = new BrokerEndpoints(image, call.client().listener());
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        var cursor = request.cursor();
        String fromTopic = cursor == null ? "" : cursor.topicName();
        int fromPartition = cursor == null ? 0 : cursor.partitionIndex();
        boolean all = request.topics().isEmpty();
        TreeSet<String> names = new TreeSet<>();
        if (all) {
            image.topics().stream()
                    .map(TopicImage::name)
                    .filter(name -> call.isVisible(ResourceType.TOPIC, name))
                    .forEach(names::add);
        } else {
            request.topics().stream().map(TopicRequest::name).forEach(names::add);
        }
        if (fromPartition < 0 || (cursor != null && !all && !names.contains(fromTopic))) {
            request.topics().forEach(topic -> response.topics().add(rejected(topic.name(), Errors.INVALID_REQUEST)));
            return new HandlerReply.Now(response);
        }
        int remainingPartitions = Math.clamp(request.responsePartitionLimit(), 1, MAX_PARTITIONS);
        for (String name : names.tailSet(fromTopic)) {
            if (remainingPartitions == 0) {
                response.setNextCursor(new Cursor().setTopicName(name).setPartitionIndex(0));
                break;
            }
            int first = name.equals(fromTopic) ? fromPartition : 0;
            Optional<TopicImage> topic = image.topic(name);
            boolean permitted = all || call.permits(ResourceType.TOPIC, name);
            if (topic.isEmpty() || !permitted) {
                response.topics()
                        .add(permitted ? unknown(name, call) : rejected(name, Errors.TOPIC_AUTHORIZATION_FAILED));
                continue;
            }
            List<PartitionImage> partitions = topic.get().partitions();
            int start = Math.min(first, partitions.size());
            int end = Math.min(partitions.size(), start + remainingPartitions);
            response.topics()
                    .add(describe(endpoints, topic.get(), start, end)
                            .setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(true, call, name)));
            remainingPartitions -= end - start;
            if (end < partitions.size()) {
                response.setNextCursor(new Cursor().setTopicName(name).setPartitionIndex(end));
                break;
            }
        }
        return new HandlerReply.Now(response);
    }

    private static DescribeTopicPartitionsResponseTopic unknown(String name, RequestContext call) {
        return rejected(name, Topic.isValid(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION)
                .setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(true, call, name));
    }

    private static DescribeTopicPartitionsResponseTopic rejected(String name, Errors error) {
        return new DescribeTopicPartitionsResponseTopic()
                .setName(name)
                .setIsInternal(TopicNames.isInternal(name))
                .setErrorCode(error.code())
                .setTopicAuthorizedOperations(AuthorizedOperations.OMITTED);
    }

    private static DescribeTopicPartitionsResponseTopic describe(
            BrokerEndpoints endpoints, TopicImage topic, int first, int end) {
        DescribeTopicPartitionsResponseTopic answer = new DescribeTopicPartitionsResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicIds.of(topic.id()))
                .setIsInternal(topic.internal());
        for (PartitionImage partition : topic.partitions().subList(first, end)) {
            Errors error = endpoints.leaderError(partition.leader());
            answer.partitions()
                    .add(new DescribeTopicPartitionsResponsePartition()
                            .setErrorCode(error.code())
                            .setPartitionIndex(partition.partition())
                            .setLeaderId(error == Errors.NONE ? partition.leader() : -1)
                            .setLeaderEpoch(partition.leaderEpoch())
                            .setReplicaNodes(partition.replicas())
                            .setIsrNodes(partition.isr())
                            .setEligibleLeaderReplicas(partition.eligible())
                            .setLastKnownElr(List.of())
                            .setOfflineReplicas(endpoints.offline(partition.replicas())));
        }
        return answer;
    }
}
