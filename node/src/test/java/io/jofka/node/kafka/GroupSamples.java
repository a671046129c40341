package io.jofka.node.kafka;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** {@link Samples} of the APIs of groups; each group is named after its API, so that none is in the way of another. */
final class GroupSamples {
    private GroupSamples() {}

    static ApiMessage of(ApiKeys key, int version, String topic, Uuid topicId) {
        String group = key.name + version;
        return switch (key) {
            case OFFSET_COMMIT ->
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setTopics(List.of(new OffsetCommitRequestTopic()
                                .setName(topic)
                                .setTopicId(topicId)
                                .setPartitions(List.of(
                                        new OffsetCommitRequestPartition()
                                                .setPartitionIndex(0)
                                                .setCommittedOffset(5)
                                                .setCommittedMetadata("m"),
                                        new OffsetCommitRequestPartition().setPartitionIndex(77)))));
            case OFFSET_FETCH -> fetch(group, version, topic, topicId);
            case OFFSET_DELETE -> {
                var topics = new OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection();
                topics.add(new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(
                                new OffsetDeleteRequestData.OffsetDeleteRequestPartition().setPartitionIndex(0))));
                yield new OffsetDeleteRequestData()
                        .setGroupId(ApiKeys.OFFSET_COMMIT.name + "5")
                        .setTopics(topics);
            }
            case JOIN_GROUP -> {
                var protocols = new JoinGroupRequestData.JoinGroupRequestProtocolCollection();
                protocols.add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[3]));
                yield new JoinGroupRequestData()
                        .setGroupId(group)
                        .setSessionTimeoutMs(topic.equals("t") ? 10_000 : 1)
                        .setProtocolType("connect")
                        .setProtocols(protocols);
            }
            case SYNC_GROUP -> new SyncGroupRequestData().setGroupId(group).setMemberId("m");
            case HEARTBEAT -> new HeartbeatRequestData().setGroupId(group).setMemberId("m");
            case LEAVE_GROUP ->
                version >= 3
                        ? new LeaveGroupRequestData()
                                .setGroupId(group)
                                .setMembers(List.of(new MemberIdentity().setMemberId("m")))
                        : new LeaveGroupRequestData().setGroupId(group).setMemberId("m");
            case CONSUMER_GROUP_HEARTBEAT ->
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId(version >= 1 ? "m" : "")
                        .setRebalanceTimeoutMs(1000)
                        .setSubscribedTopicNames(List.of(topic))
                        .setTopicPartitions(List.of());
            case STREAMS_GROUP_HEARTBEAT -> streams(group, topic);
            case STREAMS_GROUP_DESCRIBE ->
                new StreamsGroupDescribeRequestData().setGroupIds(List.of(topic, "StreamsGroupHeartbeat1"));
            case DESCRIBE_GROUPS -> new DescribeGroupsRequestData().setGroups(List.of(topic, "OffsetCommit5"));
            case CONSUMER_GROUP_DESCRIBE ->
                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(topic, "ConsumerGroupHeartbeat1"));
            case LIST_GROUPS ->
                new ListGroupsRequestData().setStatesFilter(version >= 4 ? List.of("empty") : List.of());
            case DELETE_GROUPS -> new DeleteGroupsRequestData().setGroupsNames(List.of(topic, "OffsetCommit6"));
            default -> transactional(key, version, topic, group, topicId);
        };
    }

    private static ApiMessage streams(String group, String topic) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("m")
                .setProcessId("p")
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setRebalanceTimeoutMs(1000)
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                        .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of(topic)))));
    }

    private static ApiMessage transactional(ApiKeys key, int version, String topic, String group, Uuid topicId) {
        return switch (key) {
            case ADD_PARTITIONS_TO_TXN -> addPartitions(version, topic);
            case END_TXN -> end(topic);
            case ADD_OFFSETS_TO_TXN ->
                new AddOffsetsToTxnRequestData().setTransactionalId(topic).setGroupId(group);
            case TXN_OFFSET_COMMIT -> commit(group, topic, topicId);
            default -> ShareSamples.of(key, group, topic, topicId);
        };
    }

    private static ApiMessage commit(String group, String topic, Uuid topicId) {
        return new TxnOffsetCommitRequestData()
                .setTransactionalId(topic)
                .setGroupId(group)
                .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                        .setName(topic)
                        .setTopicId(topicId)
                        .setPartitions(List.of(
                                new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition().setCommittedOffset(5),
                                new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition()
                                        .setPartitionIndex(77)))));
    }

    private static ApiMessage end(String id) {
        return new EndTxnRequestData().setTransactionalId(id).setProducerId(7).setProducerEpoch((short) 1);
    }

    private static ApiMessage addPartitions(int version, String topic) {
        var topics = new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection();
        topics.add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                .setName(topic)
                .setPartitions(List.of(0, 77)));
        if (version < 4) {
            return new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId(topic)
                    .setV3AndBelowProducerId(7)
                    .setV3AndBelowProducerEpoch((short) 1)
                    .setV3AndBelowTopics(topics);
        }
        var transactions = new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection();
        transactions.add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction()
                .setTransactionalId(topic)
                .setProducerId(7)
                .setProducerEpoch((short) 1)
                .setTopics(topics));
        return new AddPartitionsToTxnRequestData().setTransactions(transactions);
    }

    private static ApiMessage fetch(String group, int version, String topic, Uuid topicId) {
        if (version < 8) {
            return new OffsetFetchRequestData()
                    .setGroupId(group)
                    .setTopics(
                            version >= 2 && topic.equals("t")
                                    ? null
                                    : List.of(new OffsetFetchRequestTopic()
                                            .setName(topic)
                                            .setPartitionIndexes(List.of(0, 1))));
        }
        return new OffsetFetchRequestData()
                .setGroups(List.of(
                        new OffsetFetchRequestGroup()
                                .setGroupId("OffsetCommit8")
                                .setTopics(null),
                        new OffsetFetchRequestGroup()
                                .setGroupId("OffsetCommit9")
                                .setTopics(List.of(new OffsetFetchRequestTopics()
                                        .setName(topic)
                                        .setTopicId(topicId)
                                        .setPartitionIndexes(List.of(0, 1))))));
    }
}
