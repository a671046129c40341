package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** ConsumerGroupDescribe (KIP-848): groups whose partitions are assigned by the coordinator. */
record ConsumerGroupDescribeHandler(GroupService service, MetadataImages images) {
    HandlerReply handle(ConsumerGroupDescribeRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.groupIds().stream()
                        .map(group -> service.describe(
                                new DescribeGroup(group),
                                call,
                                found -> response(found, request.includeAuthorizedOperations(), call),
                                ConsumerGroupDescribeHandler::rejected))
                        .toList(),
                groups -> new ConsumerGroupDescribeResponseData().setGroups(groups));
    }

    private DescribedGroup response(Description found, boolean withOperations, RequestContext call) {
        String group = found.group();
        if (found.type() != GroupType.CONSUMER) {
            return rejected(group, Errors.GROUP_ID_NOT_FOUND, "Group " + group + " is not a consumer group.");
        }
        int operations = AuthorizedOperations.ofGroup(withOperations, call, group);
        return visible(described(found).setAuthorizedOperations(operations), call);
    }

    /** A group whose members use topics that the client may not describe is shown without them, as in Kafka. */
    private static DescribedGroup visible(DescribedGroup group, RequestContext call) {
        boolean visible = group.members().stream()
                .flatMap(member -> Stream.of(
                                member.subscribedTopicNames().stream(),
                                member.assignment().topicPartitions().stream().map(TopicPartitions::topicName),
                                member.targetAssignment().topicPartitions().stream()
                                        .map(TopicPartitions::topicName))
                        .flatMap(names -> names))
                .distinct()
                .allMatch(topic -> call.permits(ResourceType.TOPIC, topic));
        return visible
                ? group
                : rejected(
                        group.groupId(),
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "The group has described topic(s) that the client is not authorized to describe.");
    }

    private static DescribedGroup rejected(String group, Errors error, String detail) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code()).setErrorMessage(detail);
    }

    private DescribedGroup described(Description group) {
        ClusterImage image = images.current();
        return new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(GroupNames.of(group.state()))
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.protocol())
                .setMembers(group.members().stream()
                        .map(member -> member(image, member))
                        .toList());
    }

    private static Member member(ClusterImage image, MemberDescription member) {
        return new Member()
                .setMemberId(member.member())
                .setInstanceId(member.instance().orElse(null))
                .setRackId(member.rack().orElse(null))
                .setMemberEpoch(member.epoch())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setSubscribedTopicNames(member.topics())
                .setSubscribedTopicRegex(member.pattern())
                .setAssignment(assignment(image, member.assigned()))
                .setTargetAssignment(assignment(image, member.target()))
                .setMemberType((byte) (member.type() == GroupType.CONSUMER ? 1 : 0));
    }

    private static Assignment assignment(ClusterImage image, PartitionSet partitions) {
        Map<String, TopicPartitions> topics = new TreeMap<>();
        partitions
                .byTopic()
                .forEach((id, numbers) -> image.topic(id)
                        .map(TopicImage::name)
                        .ifPresent(name -> topics.put(
                                name,
                                new TopicPartitions()
                                        .setTopicName(name)
                                        .setTopicId(TopicIds.of(id))
                                        .setPartitions(numbers))));
        return new Assignment().setTopicPartitions(List.copyOf(topics.values()));
    }
}
