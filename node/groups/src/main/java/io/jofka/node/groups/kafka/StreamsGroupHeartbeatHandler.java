package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupRequest.TaskOffset;
import io.jofka.node.groups.message.GroupResponse.EndpointTasks;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupHeartbeat (KIP-1071): an instance of Kafka Streams joins, stays in or leaves its group and receives its
 * tasks. Internal topics that the application lacks are created before the response.
 */
record StreamsGroupHeartbeatHandler(GroupService service, MetadataImages images, InternalTopicCreation creation) {
    HandlerReply handle(StreamsGroupHeartbeatRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        if (request.topology() != null) {
            StreamsTopologyReader.topics(request.topology()).forEach(topic -> call.require(ResourceType.TOPIC, topic));
        }
        StreamsHeartbeat heartbeat;
        try {
            heartbeat = heartbeat(request, call);
        } catch (ApiException invalid) {
            return new HandlerReply.Now(rejected(Errors.forException(invalid), invalid.getMessage()));
        }
        return new HandlerReply.Later(ask(heartbeat, call).thenApply(HandlerReply.Now::new));
    }

    private CompletableFuture<StreamsGroupHeartbeatResponseData> ask(StreamsHeartbeat heartbeat, RequestContext call) {
        return service.groups().ask(heartbeat, GroupService.TIMEOUT_MS).thenCompose(outcome -> switch (outcome) {
            case Outcome.Ok<StreamsHeartbeatResult>(StreamsHeartbeatResult beat) ->
                creation.create(beat.missing(), beat.notices(), call)
                        .thenApply(notices -> response(beat)
                                .setStatus(notices.stream()
                                        .map(notice -> new Status()
                                                .setStatusCode((byte) notice.code())
                                                .setStatusDetail(notice.detail()))
                                        .toList()));
            case Outcome.Rejected<StreamsHeartbeatResult> rejected ->
                CompletableFuture.completedFuture(rejected(GroupErrors.of(rejected.fault()), rejected.detail()));
        });
    }

    private static StreamsGroupHeartbeatResponseData rejected(Errors error, @Nullable String detail) {
        return new StreamsGroupHeartbeatResponseData()
                .setStatus(List.of())
                .setErrorCode(error.code())
                .setErrorMessage(detail);
    }

    private static StreamsHeartbeat heartbeat(StreamsGroupHeartbeatRequestData request, RequestContext call) {
        if (GroupService.anyBlank(request.groupId(), request.memberId(), request.instanceId(), request.rackId())) {
            throw new InvalidRequestException("The ids of group, member, instance and rack must not be empty");
        }
        return new StreamsHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                Optional.ofNullable(request.instanceId()),
                Optional.ofNullable(request.rackId()),
                request.rebalanceTimeoutMs() == -1
                        ? OptionalInt.empty()
                        : OptionalInt.of(Math.max(request.rebalanceTimeoutMs(), 0)),
                Optional.ofNullable(request.topology()).map(StreamsTopologyReader::read),
                client(request),
                owned(request),
                request.endpointInformationEpoch(),
                offsets(request.taskOffsets()),
                offsets(request.taskEndOffsets()),
                request.shutdownApplication(),
                GroupService.client(call));
    }

    private static Optional<StreamsClient> client(StreamsGroupHeartbeatRequestData request) {
        List<String> tags = new ArrayList<>();
        if (request.clientTags() != null) {
            Map<String, String> sorted = new TreeMap<>();
            for (KeyValue tag : request.clientTags()) {
                sorted.put(tag.key(), tag.value());
            }
            sorted.forEach((key, value) -> tags.addAll(List.of(key, value)));
        }
        // a member that joins without a process id uses its member id instead
        return Optional.ofNullable(request.processId())
                .or(() -> Optional.of(request.memberId()).filter(_ -> request.memberEpoch() == ConsumerHeartbeat.JOIN))
                .map(process -> new StreamsClient(
                        process,
                        request.topology() == null ? 0 : request.topology().epoch(),
                        Optional.ofNullable(request.userEndpoint())
                                .map(endpoint -> endpoint.host() + ":" + endpoint.port()),
                        tags));
    }

    private static Optional<TaskLists> owned(StreamsGroupHeartbeatRequestData request) {
        List<List<GroupRequest.TaskIds>> roles = Stream.of(
                        request.activeTasks(), request.standbyTasks(), request.warmupTasks())
                .filter(Objects::nonNull)
                .map(StreamsGroupHeartbeatHandler::ids)
                .toList();
        if (roles.isEmpty() && request.memberEpoch() != ConsumerHeartbeat.JOIN) {
            return Optional.empty();
        }
        if (roles.size() < 3) {
            throw new InvalidRequestException("Active, standby and warm-up tasks must be sent together, and to join");
        }
        return Optional.of(new TaskLists(roles.get(0), roles.get(1), roles.get(2)));
    }

    private static List<GroupRequest.TaskIds> ids(List<StreamsGroupHeartbeatRequestData.TaskIds> tasks) {
        return tasks.stream()
                .map(one -> new GroupRequest.TaskIds(one.subtopologyId(), List.copyOf(one.partitions())))
                .toList();
    }

    private static Optional<List<TaskOffset>> offsets(
            @Nullable List<StreamsGroupHeartbeatRequestData.TaskOffset> offsets) {
        return Optional.ofNullable(offsets)
                .map(list -> list.stream()
                        .map(one -> new TaskOffset(one.subtopologyId(), one.partition(), one.offset()))
                        .toList());
    }

    private StreamsGroupHeartbeatResponseData response(StreamsHeartbeatResult beat) {
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberId(beat.member())
                .setMemberEpoch(beat.epoch())
                .setHeartbeatIntervalMs(beat.heartbeatMs())
                .setTaskOffsetIntervalMs(beat.offsetsEveryMs())
                .setAcceptableRecoveryLag(beat.recoveryLag())
                .setEndpointInformationEpoch(beat.endpointsEpoch())
                .setPartitionsByUserEndpoint(beat.endpoints()
                        .map(all -> all.stream().map(this::endpoint).toList())
                        .orElse(null));
        beat.tasks()
                .ifPresent(tasks -> response.setActiveTasks(named(tasks.active()))
                        .setStandbyTasks(named(tasks.standby()))
                        .setWarmupTasks(named(tasks.warmup())));
        return response;
    }

    private static List<TaskIds> named(List<GroupRequest.TaskIds> tasks) {
        return tasks.stream()
                .map(one -> new TaskIds().setSubtopologyId(one.subtopology()).setPartitions(one.partitions()))
                .toList();
    }

    private EndpointToPartitions endpoint(EndpointTasks one) {
        int port = one.endpoint().lastIndexOf(':');
        return new EndpointToPartitions()
                .setUserEndpoint(new Endpoint()
                        .setHost(one.endpoint().substring(0, port))
                        .setPort(Integer.parseInt(one.endpoint().substring(port + 1))))
                .setActivePartitions(topics(one.active()))
                .setStandbyPartitions(topics(one.standby()));
    }

    private List<StreamsGroupHeartbeatResponseData.TopicPartition> topics(PartitionSet partitions) {
        Map<String, StreamsGroupHeartbeatResponseData.TopicPartition> topics = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            images.current()
                    .topic(partition.topicId())
                    .ifPresent(topic -> topics.computeIfAbsent(
                                    topic.name(),
                                    name -> new StreamsGroupHeartbeatResponseData.TopicPartition().setTopic(name))
                            .partitions()
                            .add(partition.partition()));
        }
        return List.copyOf(topics.values());
    }
}
