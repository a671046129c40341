package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupResponse.DeletedOffsets;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** OffsetDelete (KIP-496): deletes offsets of topics to which no member is subscribed. */
record OffsetDeleteHandler(GroupService service, MetadataImages images) {
    HandlerReply handle(OffsetDeleteRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        ClusterImage image = images.current();
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        List<TopicPartition> partitions = new ArrayList<>();
        List<OffsetDeleteResponsePartition> asked = new ArrayList<>();
        for (var topic : request.topics()) {
            Optional<TopicImage> known = image.topic(topic.name());
            OffsetDeleteResponseTopic responses = new OffsetDeleteResponseTopic().setName(topic.name());
            boolean permitted = call.permits(ResourceType.TOPIC, topic.name());
            for (var partition : topic.partitions()) {
                OffsetDeleteResponsePartition answer =
                        new OffsetDeleteResponsePartition().setPartitionIndex(partition.partitionIndex());
                responses.partitions().add(answer);
                if (!permitted) {
                    answer.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                    continue;
                }
                RequestedPartitions.find(known, partition.partitionIndex())
                        .ifPresentOrElse(
                                where -> {
                                    partitions.add(where);
                                    asked.add(answer);
                                },
                                () -> answer.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
            }
            if (!topic.partitions().isEmpty()) {
                response.topics().add(responses);
            }
        }
        return service.response(
                new DeleteOffsets(request.groupId(), partitions),
                GroupService.TIMEOUT_MS,
                deleted -> answered(response, asked, deleted),
                (error, detail) -> new OffsetDeleteResponseData().setErrorCode(error.code()));
    }

    private static OffsetDeleteResponseData answered(
            OffsetDeleteResponseData response, List<OffsetDeleteResponsePartition> asked, DeletedOffsets deleted) {
        for (int i = 0; i < asked.size(); i++) {
            asked.get(i).setErrorCode(GroupService.code(deleted.results().get(i)));
        }
        return response;
    }
}
