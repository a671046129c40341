package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.DescribeStreams;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupResponse.StreamsDescription;
import io.jofka.node.groups.message.GroupResponse.StreamsMemberDescription;
import io.jofka.node.groups.streams.TaskAssignor;
import io.jofka.node.groups.streams.TopicPlan;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Topology;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupDescribe (KIP-1071): the topology, members and tasks of streams groups. */
record StreamsGroupDescribeHandler(GroupService service) {
    // statuses of the description of a topology
    private static final byte NOT_REQUESTED = 0;
    private static final byte NOT_STORED = 1;

    HandlerReply handle(StreamsGroupDescribeRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.groupIds().stream()
                        .map(group -> service.describe(
                                new DescribeStreams(group),
                                call,
                                found -> visible(found, request, call),
                                StreamsGroupDescribeHandler::rejected))
                        .toList(),
                groups -> new StreamsGroupDescribeResponseData().setGroups(groups));
    }

    /** A group with topics that the client may not describe is shown without them, as in Kafka. */
    private static DescribedGroup visible(
            StreamsDescription group, StreamsGroupDescribeRequestData request, RequestContext call) {
        return TopicPlan.topics(group.topology()).allMatch(topic -> call.permits(ResourceType.TOPIC, topic))
                ? described(group)
                        .setAuthorizedOperations(AuthorizedOperations.ofGroup(
                                request.includeAuthorizedOperations(), call, group.group()))
                        .setTopologyDescriptionStatus(request.includeTopologyDescription() ? NOT_STORED : NOT_REQUESTED)
                : rejected(
                        group.group(),
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "The group has topics that the client is not authorized to describe.");
    }

    private static DescribedGroup rejected(String group, Errors error, String detail) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code()).setErrorMessage(detail);
    }

    private static DescribedGroup described(StreamsDescription group) {
        return new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(GroupNames.of(group.state()))
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.epoch())
                .setAssignorName(TaskAssignor.NAME)
                .setTopology(new Topology()
                        .setEpoch(group.topology().epoch())
                        .setSubtopologies(group.topology().subtopologies().stream()
                                .map(one -> new Subtopology()
                                        .setSubtopologyId(one.id())
                                        .setSourceTopics(one.sources())
                                        .setRepartitionSinkTopics(one.sinks())
                                        .setRepartitionSourceTopics(topics(one.repartitions()))
                                        .setStateChangelogTopics(topics(one.changelogs())))
                                .toList()))
                .setMembers(group.members().stream()
                        .map(StreamsGroupDescribeHandler::member)
                        .toList());
    }

    private static List<TopicInfo> topics(List<InternalTopic> topics) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor((short) topic.replicas())
                        .setTopicConfigs(new TreeMap<>(topic.configs())
                                .entrySet().stream()
                                        .map(config -> pair(config.getKey(), config.getValue()))
                                        .toList()))
                .toList();
    }

    private static KeyValue pair(String key, String value) {
        return new KeyValue().setKey(key).setValue(value);
    }

    private static Member member(StreamsMemberDescription member) {
        StreamsClient streams = member.streams();
        List<KeyValue> tags = new ArrayList<>();
        for (int i = 0; i + 1 < streams.tags().size(); i += 2) {
            tags.add(pair(streams.tags().get(i), streams.tags().get(i + 1)));
        }
        return new Member()
                .setMemberId(member.member())
                .setInstanceId(member.instance().orElse(null))
                .setRackId(member.rack().orElse(null))
                .setMemberEpoch(member.epoch())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setTopologyEpoch(streams.topologyEpoch())
                .setProcessId(streams.process())
                .setUserEndpoint(streams.endpoint()
                        .map(StreamsGroupDescribeHandler::endpoint)
                        .orElse(null))
                .setClientTags(tags)
                .setAssignment(assignment(member.assigned()))
                .setTargetAssignment(assignment(member.target()));
    }

    private static Endpoint endpoint(String text) {
        int port = text.lastIndexOf(':');
        return new Endpoint().setHost(text.substring(0, port)).setPort(Integer.parseInt(text.substring(port + 1)));
    }

    private static Assignment assignment(TaskLists tasks) {
        return new Assignment()
                .setActiveTasks(named(tasks.active()))
                .setStandbyTasks(named(tasks.standby()))
                .setWarmupTasks(named(tasks.warmup()));
    }

    private static List<TaskIds> named(List<GroupRequest.TaskIds> tasks) {
        return tasks.stream()
                .map(one -> new TaskIds().setSubtopologyId(one.subtopology()).setPartitions(one.partitions()))
                .toList();
    }
}
