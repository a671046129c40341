package io.jofka.node.queues.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCatalog;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Heartbeat;
import io.jofka.node.queues.proto.Member;
import io.jofka.node.queues.proto.Partition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ShareGroupHeartbeat and ShareGroupDescribe. Thread-safe. */
record ShareMembers(MetadataImages images, QueueAdmin admin) {
    static final int MAX_MEMBER_ID = 36;

    private static final int MAX_TEXT = 1_000;

    HandlerReply heartbeat(ShareGroupHeartbeatRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        List<String> topics = request.subscribedTopicNames() == null
                ? List.of()
                : request.subscribedTopicNames().stream().distinct().sorted().toList();
        topics.forEach(topic -> call.require(ResourceType.TOPIC, topic));
        Optional<String> malformed = malformed(request, topics);
        if (malformed.isPresent()) {
            return new HandlerReply.Now(new ShareGroupHeartbeatResponseData()
                    .setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage(malformed.get()));
        }
        String address = call.client().address();
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder()
                .setSubscribes(request.subscribedTopicNames() != null)
                .setMember(Member.newBuilder()
                        .setId(request.memberId())
                        .setEpoch(request.memberEpoch())
                        .addAllTopics(topics.stream()
                                .filter(topic -> TopicNames.problem(topic).isEmpty())
                                .toList())
                        .setClientId(call.clientId()
                                .substring(0, Math.min(MAX_TEXT, call.clientId().length())))
                        .setHost("/" + address.substring(0, Math.max(0, address.lastIndexOf(':'))))
                        .setRack(Objects.requireNonNullElse(request.rackId(), "")));
        return new HandlerReply.Later(admin.queues()
                .inBackground(() -> send(request.groupId(), heartbeat, call))
                .thenApply(outcome -> new HandlerReply.Now(outcome.fold(
                        member -> response(request, member),
                        no -> new ShareGroupHeartbeatResponseData()
                                .setErrorCode(ShareApis.code(no))
                                .setErrorMessage(no.detail())))));
    }

    private static Optional<String> malformed(ShareGroupHeartbeatRequestData request, List<String> topics) {
        String rack = request.rackId();
        if (request.groupId().isBlank()
                || request.memberId().isBlank()
                || request.memberId().length() > MAX_MEMBER_ID) {
            return Optional.of("The group id must not be empty, and the member id must have 1 to " + MAX_MEMBER_ID
                    + " characters.");
        } else if (rack != null && (rack.isBlank() || rack.length() > MAX_TEXT)) {
            return Optional.of("The rack must have 1 to " + MAX_TEXT + " characters.");
        } else if (request.memberEpoch() < -1 || (request.memberEpoch() == 0 && topics.isEmpty())) {
            return Optional.of("A member joins with epoch 0 and its topics, and leaves with epoch -1.");
        }
        return Optional.empty();
    }

    /** The queue has stored where its topics start before a member is assigned them. */
    private Member send(String group, Heartbeat.Builder heartbeat, RequestContext call) {
        Member member = heartbeat.getMember();
        QueueRef queue = member.getEpoch() == 0
                ? admin.subscribe(group, readable(member, call))
                : admin.queues().catalog().get(group);
        Member known =
                admin.queues().ask(queue.request().setHeartbeat(heartbeat)).getMember();
        if (known.getEpoch() > 0
                && (heartbeat.getSubscribes() || !queue.definition().getFixedTopics())) {
            var _ = admin.subscribe(group, readable(known, call));
        }
        return known;
    }

    /** A client must not add a topic that it may not read: a webhook or a dead-letter topic could pass its records on. */
    private static List<String> readable(Member member, RequestContext call) {
        return member.getTopicsList().stream()
                .filter(topic -> call.client().access().isVisible(ApiKeys.SHARE_FETCH, ResourceType.TOPIC, topic))
                .toList();
    }

    private ShareGroupHeartbeatResponseData response(ShareGroupHeartbeatRequestData request, Member member) {
        QueueCatalog catalog = admin.queues().catalog();
        int intervalMs = Math.min(
                Integer.parseInt(catalog.value(request.groupId(), QueueConfigs.HEARTBEAT_INTERVAL)),
                1 + Integer.parseInt(catalog.value(request.groupId(), QueueConfigs.SESSION_TIMEOUT)) / 3);
        ShareGroupHeartbeatResponseData response = new ShareGroupHeartbeatResponseData()
                .setMemberId(member.getId())
                .setMemberEpoch(member.getEpoch())
                .setHeartbeatIntervalMs(member.getEpoch() < 0 ? 0 : intervalMs);
        if (member.getEpoch() > 0
                && (member.getEpoch() != request.memberEpoch() || request.subscribedTopicNames() != null)) {
            response.setAssignment(new ShareGroupHeartbeatResponseData.Assignment()
                    .setTopicPartitions(member.getAssignmentList().stream()
                            .map(topic -> new ShareGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(id(topic))
                                    .setPartitions(all(topic)))
                            .toList()));
        }
        return response;
    }

    private static Uuid id(Partition topic) {
        return new Uuid(topic.getTopicHigh(), topic.getTopicLow());
    }

    private static List<Integer> all(Partition topic) {
        return IntStream.range(0, topic.getPartition()).boxed().toList();
    }

    HandlerReply describe(ShareGroupDescribeRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.groupIds().stream()
                        .map(group -> describe(group, request.includeAuthorizedOperations(), call))
                        .toList(),
                groups -> new ShareGroupDescribeResponseData().setGroups(groups));
    }

    private CompletableFuture<DescribedGroup> describe(String name, boolean withOperations, RequestContext call) {
        DescribedGroup group = new DescribedGroup().setGroupId(name);
        if (!call.permits(ResourceType.GROUP, name)) {
            return CompletableFuture.completedFuture(group.setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        QueueCoordination queues = admin.queues();
        return queues.inBackground(
                        () -> queues.describe(queues.catalog().get(name)).getMembersList())
                .thenApply(outcome -> outcome.fold(
                        members -> described(group, members, withOperations, call),
                        no -> group.setErrorCode(ShareApis.code(no)).setErrorMessage(no.detail())));
    }

    private DescribedGroup described(
            DescribedGroup group, List<Member> members, boolean withOperations, RequestContext call) {
        Stream<String> topics = members.stream().flatMap(member -> member.getTopicsList().stream());
        if (!topics.distinct().allMatch(topic -> call.permits(ResourceType.TOPIC, topic))) {
            return group.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("The group has topics that the client may not describe.");
        }
        int epoch = members.stream().mapToInt(Member::getEpoch).max().orElse(0);
        return group.setGroupState(members.isEmpty() ? "Empty" : "Stable")
                .setGroupEpoch(epoch)
                .setAssignmentEpoch(epoch)
                .setAssignorName("simple")
                .setAuthorizedOperations(AuthorizedOperations.ofGroup(withOperations, call, group.groupId()))
                .setMembers(members.stream().map(this::described).toList());
    }

    private ShareGroupDescribeResponseData.Member described(Member member) {
        List<ShareGroupDescribeResponseData.TopicPartitions> topics = member.getAssignmentList().stream()
                .flatMap(assigned -> images.current().topic(TopicIds.of(id(assigned))).stream()
                        .map(topic -> new ShareGroupDescribeResponseData.TopicPartitions()
                                .setTopicId(id(assigned))
                                .setTopicName(topic.name())
                                .setPartitions(all(assigned))))
                .toList();
        return new ShareGroupDescribeResponseData.Member()
                .setMemberId(member.getId())
                .setRackId(member.getRack().isEmpty() ? null : member.getRack())
                .setMemberEpoch(member.getEpoch())
                .setClientId(member.getClientId())
                .setClientHost(member.getHost())
                .setSubscribedTopicNames(member.getTopicsList())
                .setAssignment(new ShareGroupDescribeResponseData.Assignment().setTopicPartitions(topics));
    }
}
