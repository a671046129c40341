package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupAnswer.Committed;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.kafka.handler.TopicAccess;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** OffsetCommit: topics by name or, from version 10, by id. */
final class OffsetCommitHandler {
    private static final short FIRST_VERSION_WITH_NOT_FOUND = 9;
    private static final short FIRST_VERSION_BY_ID = 10;

    private final GroupService service;
    private final MetadataImages images;

    OffsetCommitHandler(GroupService service, MetadataImages images) {
        this.service = service;
        this.images = images;
    }

    HandlerReply handle(OffsetCommitRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        ClusterImage image = images.current();
        boolean byId = call.version() >= FIRST_VERSION_BY_ID;
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        List<NewOffset> offsets = new ArrayList<>();
        List<OffsetCommitResponsePartition> asked = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic answers =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            if (!topic.partitions().isEmpty()) {
                response.topics().add(answers);
            }
            Optional<TopicImage> known = byId ? image.topic(TopicIds.of(topic.topicId())) : image.topic(topic.name());
            boolean permitted = TopicAccess.permits(call, known, topic.name());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                OffsetCommitResponsePartition answer =
                        new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
                answers.partitions().add(answer);
                Optional<TopicPartition> where = RequestedPartitions.find(known, partition.partitionIndex());
                if (!permitted) {
                    answer.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                } else if (where.isPresent()) {
                    offsets.add(offset(where.get(), partition));
                    asked.add(answer);
                } else {
                    answer.setErrorCode(
                            (byId && known.isEmpty() ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION)
                                    .code());
                }
            }
        }
        if (asked.size()
                < request.topics().stream()
                        .mapToInt(topic -> topic.partitions().size())
                        .sum()) {
            mergeRepeatedTopics(response);
        }
        CommitOffsets commit = new CommitOffsets(
                request.groupId(),
                request.memberId(),
                request.generationIdOrMemberEpoch(),
                GroupService.text(request.groupInstanceId()),
                offsets,
                false,
                retention(request));
        return service.answer(
                commit,
                GroupService.TIMEOUT_MS,
                committed -> answered(response, asked, committed),
                (error, detail) -> refused(
                        response,
                        asked,
                        error == Errors.GROUP_ID_NOT_FOUND && call.version() < FIRST_VERSION_WITH_NOT_FOUND
                                ? Errors.ILLEGAL_GENERATION
                                : error));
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

    private static NewOffset offset(TopicPartition where, OffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        int epoch = partition.committedLeaderEpoch();
        return new NewOffset(
                where,
                partition.committedOffset(),
                epoch == -1 ? OptionalInt.empty() : OptionalInt.of(epoch),
                metadata == null ? "" : metadata);
    }

    private static OffsetCommitResponseData answered(
            OffsetCommitResponseData response, List<OffsetCommitResponsePartition> asked, Committed committed) {
        for (int i = 0; i < asked.size(); i++) {
            asked.get(i).setErrorCode(GroupService.code(committed.results().get(i)));
        }
        return response;
    }

    private static OffsetCommitResponseData refused(
            OffsetCommitResponseData response, List<OffsetCommitResponsePartition> asked, Errors error) {
        Consumer<OffsetCommitResponsePartition> set = answer -> answer.setErrorCode(error.code());
        asked.forEach(set);
        return response;
    }
}
