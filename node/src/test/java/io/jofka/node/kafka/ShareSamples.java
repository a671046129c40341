package io.jofka.node.kafka;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** {@link Samples} of the APIs of share groups. */
final class ShareSamples {
    private ShareSamples() {}

    static ApiMessage of(ApiKeys key, String group, String topic, Uuid topicId) {
        return switch (key) {
            case SHARE_GROUP_HEARTBEAT ->
                new ShareGroupHeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId("m")
                        .setMemberEpoch(1)
                        .setSubscribedTopicNames(List.of(topic));
            case SHARE_GROUP_DESCRIBE -> new ShareGroupDescribeRequestData().setGroupIds(List.of(group));
            case SHARE_FETCH -> {
                var request = new ShareFetchRequestData()
                        .setGroupId(group)
                        .setMemberId("m")
                        .setMaxRecords(1);
                request.topics().add(new ShareFetchRequestData.FetchTopic().setTopicId(topicId));
                request.topics().find(topicId).partitions().add(new ShareFetchRequestData.FetchPartition());
                yield request;
            }
            case SHARE_ACKNOWLEDGE -> {
                var request = new ShareAcknowledgeRequestData()
                        .setGroupId(group)
                        .setMemberId("m")
                        .setShareSessionEpoch(1);
                request.topics().add(new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId));
                request.topics().find(topicId).partitions().add(new ShareAcknowledgeRequestData.AcknowledgePartition());
                yield request;
            }
            default -> offsets(key, group, topic);
        };
    }

    private static ApiMessage offsets(ApiKeys key, String group, String topic) {
        return switch (key) {
            case DESCRIBE_SHARE_GROUP_OFFSETS ->
                new DescribeShareGroupOffsetsRequestData()
                        .setGroups(
                                List.of(new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup()
                                        .setGroupId(group)
                                        .setTopics(List.of(
                                                new DescribeShareGroupOffsetsRequestData
                                                                .DescribeShareGroupOffsetsRequestTopic()
                                                        .setTopicName(topic)
                                                        .setPartitions(List.of(0))))));
            case ALTER_SHARE_GROUP_OFFSETS -> {
                var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
                request.topics()
                        .add(new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic()
                                .setTopicName(topic)
                                .setPartitions(List.of(
                                        new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition()
                                                .setPartitionIndex(77))));
                yield request;
            }
            case DELETE_SHARE_GROUP_OFFSETS ->
                new DeleteShareGroupOffsetsRequestData()
                        .setGroupId(group)
                        .setTopics(List.of(new DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic()
                                .setTopicName(topic)));
            default -> throw new IllegalStateException("no sample for " + key + ": add one");
        };
    }
}
