package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.RandomSource;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** ConsumerGroupHeartbeat (KIP-848): a member joins, stays in or leaves its group and receives its assignment. */
record ConsumerGroupHeartbeatHandler(GroupService service, RandomSource random) {
    HandlerReply handle(ConsumerGroupHeartbeatRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        if (request.subscribedTopicNames() != null) {
            request.subscribedTopicNames().forEach(topic -> call.require(ResourceType.TOPIC, topic));
        }
        // In version 0, a new member may have no id.
        String member =
                call.version() == 0 && request.memberId().isEmpty() && request.memberEpoch() == ConsumerHeartbeat.JOIN
                        ? random.nextUuid().toString()
                        : request.memberId();
        Optional<String> problem = problem(request, member);
        if (problem.isPresent()) {
            return new HandlerReply.Now(rejected(Errors.INVALID_REQUEST, problem.get()));
        }
        ConsumerHeartbeat heartbeat = new ConsumerHeartbeat(
                request.groupId(),
                member,
                request.memberEpoch(),
                Optional.ofNullable(request.instanceId()),
                Optional.ofNullable(request.rackId()),
                request.rebalanceTimeoutMs() < 0 ? OptionalInt.empty() : OptionalInt.of(request.rebalanceTimeoutMs()),
                OptionalInt.empty(),
                Optional.ofNullable(request.subscribedTopicNames()),
                Optional.ofNullable(request.subscribedTopicRegex())
                        .map(pattern -> call.client().access().restrictPattern(pattern)),
                Optional.ofNullable(request.serverAssignor()),
                owned(request.topicPartitions()),
                0,
                GroupService.client(call));
        return service.response(
                heartbeat,
                GroupService.TIMEOUT_MS,
                ConsumerGroupHeartbeatHandler::response,
                ConsumerGroupHeartbeatHandler::rejected);
    }

    /** The rules of the Kafka protocol that do not hold for REST members. */
    private static Optional<String> problem(ConsumerGroupHeartbeatRequestData request, String member) {
        if (GroupService.anyBlank(request.groupId(), member, request.instanceId(), request.rackId())) {
            return Optional.of("The ids of group, member, instance and rack must not be empty");
        }
        if (request.memberEpoch() == ConsumerHeartbeat.JOIN
                && (request.rebalanceTimeoutMs() == -1 || !List.of().equals(request.topicPartitions()))) {
            return Optional.of("To join, a member must send a rebalance timeout and an empty list of partitions");
        }
        return request.memberEpoch() == ConsumerHeartbeat.STATIC_LEAVE && request.instanceId() == null
                ? Optional.of("Only a member with an instance id can leave with epoch -2")
                : Optional.empty();
    }

    /** The consumer protocol reports a group with an incompatible protocol as GROUP_ID_NOT_FOUND. */
    private static ConsumerGroupHeartbeatResponseData rejected(Errors error, String detail) {
        return new ConsumerGroupHeartbeatResponseData()
                .setErrorCode((error == Errors.INCONSISTENT_GROUP_PROTOCOL ? Errors.GROUP_ID_NOT_FOUND : error).code())
                .setErrorMessage(detail);
    }

    private static Optional<PartitionSet> owned(
            @Nullable List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        if (topics == null) {
            return Optional.empty();
        }
        List<TopicPartition> all = new ArrayList<>();
        for (var topic : topics) {
            UUID id = TopicIds.of(topic.topicId());
            topic.partitions().stream()
                    .filter(partition -> partition >= 0)
                    .forEach(partition -> all.add(new TopicPartition(id, partition)));
        }
        return Optional.of(PartitionSet.of(all));
    }

    private static ConsumerGroupHeartbeatResponseData response(ConsumerHeartbeatResult beat) {
        return new ConsumerGroupHeartbeatResponseData()
                .setMemberId(beat.member())
                .setMemberEpoch(beat.epoch())
                .setHeartbeatIntervalMs(beat.heartbeatMs())
                .setAssignment(beat.assignment()
                        .map(partitions -> new Assignment().setTopicPartitions(topics(partitions)))
                        .orElse(null));
    }

    private static List<TopicPartitions> topics(PartitionSet partitions) {
        return partitions.byTopic().entrySet().stream()
                .map(topic -> new TopicPartitions()
                        .setTopicId(TopicIds.of(topic.getKey()))
                        .setPartitions(topic.getValue()))
                .toList();
    }
}
