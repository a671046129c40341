package io.jofka.node.groups.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import io.jofka.node.metadata.ClusterImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** OffsetCommit: topics by name or, from version 10, by id. */
record OffsetCommitHandler(GroupService service, MetadataImages images) {
    private static final short FIRST_VERSION_WITH_NOT_FOUND = 9;
    private static final short FIRST_VERSION_BY_ID = 10;

    HandlerReply handle(OffsetCommitRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        ClusterImage image = images.current();
        boolean byId = call.version() >= FIRST_VERSION_BY_ID;
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        RequestedOffsets offsets = new RequestedOffsets();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic responses =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            if (!topic.partitions().isEmpty()) {
                response.topics().add(responses);
            }
            RequestedOffsets.OfTopic ofTopic = offsets.topic(image, call, byId, topic.name(), topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                OffsetCommitResponsePartition answer =
                        new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
                responses.partitions().add(answer);
                ofTopic.add(
                        partition.partitionIndex(),
                        partition.committedOffset(),
                        partition.committedLeaderEpoch(),
                        partition.committedMetadata(),
                        answer::setErrorCode);
            }
        }
        int named = request.topics().stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        if (offsets.accepted().size() < named) {
            mergeRepeatedTopics(response);
        }
        CommitOffsets commit = new CommitOffsets(
                request.groupId(),
                request.memberId(),
                request.generationIdOrMemberEpoch(),
                Optional.ofNullable(request.groupInstanceId()),
                offsets.accepted(),
                false,
                retention(request));
        return offsets.reply(service.ask(commit, GroupService.TIMEOUT_MS), fault -> error(fault, call), response);
    }

    private static Errors error(Fault fault, RequestContext call) {
        Errors error = GroupErrors.of(fault);
        return error == Errors.GROUP_ID_NOT_FOUND && call.version() < FIRST_VERSION_WITH_NOT_FOUND
                ? Errors.ILLEGAL_GENERATION
                : error;
    }

    /** Kafka lists each topic once in an answer that has rejected partitions. */
    private static void mergeRepeatedTopics(OffsetCommitResponseData response) {
        Map<List<Object>, OffsetCommitResponseTopic> merged = new LinkedHashMap<>();
        for (OffsetCommitResponseTopic topic : response.topics()) {
            merged.merge(List.of(topic.name(), topic.topicId()), topic, (first, repeated) -> {
                first.partitions().addAll(repeated.partitions());
                return first;
            });
        }
        response.setTopics(List.copyOf(merged.values()));
    }

    /** Versions 2 to 4 can specify a retention time. */
    private static OptionalLong retention(OffsetCommitRequestData request) {
        return request.retentionTimeMs() < 0 ? OptionalLong.empty() : OptionalLong.of(request.retentionTimeMs());
    }
}
