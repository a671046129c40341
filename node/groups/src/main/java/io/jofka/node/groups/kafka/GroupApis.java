package io.jofka.node.groups.kafka;

import static io.jofka.node.access.AclOperation.DELETE;
import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The Kafka APIs of groups and their offsets. */
public final class GroupApis {
    private static final int MARGIN_MS = 10_000;

    private GroupApis() {}

    public static List<ServedApi<?>> of(Platform platform, ConsumerGroups coordinators) {
        GroupService groups = new GroupService(coordinators);
        return Stream.of(offsets(platform, groups), members(platform, groups), descriptions(platform, groups))
                .flatMap(List::stream)
                .toList();
    }

    private static List<ServedApi<?>> offsets(Platform platform, GroupService groups) {

        return List.of(
                new ServedApi<OffsetCommitRequestData>(
                        ApiKeys.OFFSET_COMMIT,
                        needs(GROUP, READ).and(TOPIC, READ),
                        OffsetCommitRequestData::new,
                        new OffsetCommitHandler(groups, platform.images())::handle,
                        ""),
                new ServedApi<OffsetFetchRequestData>(
                        ApiKeys.OFFSET_FETCH,
                        needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE),
                        OffsetFetchRequestData::new,
                        new OffsetFetchHandler(groups, platform.images())::handle,
                        ""),
                new ServedApi<OffsetDeleteRequestData>(
                        ApiKeys.OFFSET_DELETE,
                        needs(GROUP, DELETE).and(TOPIC, READ),
                        OffsetDeleteRequestData::new,
                        new OffsetDeleteHandler(groups, platform.images())::handle,
                        ""));
    }

    private static List<ServedApi<?>> members(Platform platform, GroupService groups) {

        int longestMs = Math.max(1, platform.kafka().limits().responseMs() - MARGIN_MS);
        return List.of(
                new ServedApi<JoinGroupRequestData>(
                        ApiKeys.JOIN_GROUP,
                        needs(GROUP, READ),
                        JoinGroupRequestData::new,
                        new JoinGroupHandler(groups, platform.node().random(), longestMs)::handle,
                        "any protocol type"),
                new ServedApi<SyncGroupRequestData>(
                        ApiKeys.SYNC_GROUP,
                        needs(GROUP, READ),
                        SyncGroupRequestData::new,
                        new SyncGroupHandler(groups)::handle,
                        ""),
                new ServedApi<HeartbeatRequestData>(
                        ApiKeys.HEARTBEAT,
                        needs(GROUP, READ),
                        HeartbeatRequestData::new,
                        new HeartbeatHandler(groups)::handle,
                        ""),
                new ServedApi<LeaveGroupRequestData>(
                        ApiKeys.LEAVE_GROUP,
                        needs(GROUP, READ),
                        LeaveGroupRequestData::new,
                        new LeaveGroupHandler(groups)::handle,
                        ""),
                new ServedApi<ConsumerGroupHeartbeatRequestData>(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        needs(GROUP, READ).and(TOPIC, DESCRIBE),
                        ConsumerGroupHeartbeatRequestData::new,
                        new ConsumerGroupHeartbeatHandler(
                                groups, platform.node().random())::handle,
                        "assignors uniform and range"),
                new ServedApi<StreamsGroupHeartbeatRequestData>(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        needs(GROUP, READ).and(TOPIC, DESCRIBE),
                        StreamsGroupHeartbeatRequestData::new,
                        new StreamsGroupHeartbeatHandler(
                                groups,
                                platform.images(),
                                new InternalTopicCreation(platform.metadata().topics()))::handle,
                        "no regular expressions for source topics"));
    }

    private static List<ServedApi<?>> descriptions(Platform platform, GroupService groups) {

        return List.of(
                new ServedApi<DescribeGroupsRequestData>(
                        ApiKeys.DESCRIBE_GROUPS,
                        needs(GROUP, DESCRIBE),
                        DescribeGroupsRequestData::new,
                        new DescribeGroupsHandler(groups)::handle,
                        "classic groups"),
                new ServedApi<ListGroupsRequestData>(
                        ApiKeys.LIST_GROUPS,
                        needs(GROUP, DESCRIBE, DESCRIBE),
                        ListGroupsRequestData::new,
                        new ListGroupsHandler(groups)::handle,
                        "groups that this node coordinates"),
                new ServedApi<DeleteGroupsRequestData>(
                        ApiKeys.DELETE_GROUPS,
                        needs(GROUP, DELETE),
                        DeleteGroupsRequestData::new,
                        new DeleteGroupsHandler(groups)::handle,
                        ""),
                new ServedApi<ConsumerGroupDescribeRequestData>(
                        ApiKeys.CONSUMER_GROUP_DESCRIBE,
                        needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE),
                        ConsumerGroupDescribeRequestData::new,
                        new ConsumerGroupDescribeHandler(groups, platform.images())::handle,
                        "groups of the consumer protocol (KIP-848)"),
                new ServedApi<StreamsGroupDescribeRequestData>(
                        ApiKeys.STREAMS_GROUP_DESCRIBE,
                        needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE),
                        StreamsGroupDescribeRequestData::new,
                        new StreamsGroupDescribeHandler(groups)::handle,
                        "groups of Kafka Streams with group.protocol=streams (KIP-1071), without the descriptions that"
                                + " StreamsGroupTopologyDescriptionUpdate stores"));
    }
}
