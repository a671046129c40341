package io.jofka.node.queues.kafka;

import static io.jofka.node.access.AclOperation.DELETE;
import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.kafka.ApiRights;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.GroupErrors;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.server.Platform;
import java.util.List;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The Kafka APIs of share groups. Those between Kafka's brokers have no counterpart. */
public final class ShareApis {

    private ShareApis() {}

    public static List<ServedApi<?>> of(Platform platform, QueueAdmin admin) {
        ShareMembers members = new ShareMembers(platform.images(), admin);
        ShareOffsets offsets = new ShareOffsets(platform.images(), admin);
        ShareRecords records =
                new ShareRecords(platform, admin.queues(), new ShareSessions(platform.nodeId(), admin.queues()));
        ApiRights read = needs(GROUP, READ).and(TOPIC, READ);
        ApiRights describe = needs(GROUP, DESCRIBE).and(TOPIC, DESCRIBE);
        return List.of(
                new ServedApi<ShareGroupHeartbeatRequestData>(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        needs(GROUP, READ).and(TOPIC, DESCRIBE),
                        ShareGroupHeartbeatRequestData::new,
                        members::heartbeat,
                        "every member is assigned all partitions"),
                new ServedApi<ShareGroupDescribeRequestData>(
                        ApiKeys.SHARE_GROUP_DESCRIBE,
                        describe,
                        ShareGroupDescribeRequestData::new,
                        members::describe,
                        ""),
                new ServedApi<ShareFetchRequestData>(
                        ApiKeys.SHARE_FETCH,
                        read,
                        ShareFetchRequestData::new,
                        records::fetch,
                        "ignores MinBytes and BatchSize"),
                new ServedApi<ShareAcknowledgeRequestData>(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        read,
                        ShareAcknowledgeRequestData::new,
                        records::acknowledge,
                        "also at a node that no longer leads the partition"),
                new ServedApi<DescribeShareGroupOffsetsRequestData>(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        describe,
                        DescribeShareGroupOffsetsRequestData::new,
                        offsets::describe,
                        "dead records count as done"),
                new ServedApi<AlterShareGroupOffsetsRequestData>(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        read,
                        AlterShareGroupOffsetsRequestData::new,
                        offsets::alter,
                        ""),
                new ServedApi<DeleteShareGroupOffsetsRequestData>(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        needs(GROUP, DELETE).and(TOPIC, READ),
                        DeleteShareGroupOffsetsRequestData::new,
                        offsets::delete,
                        "removes the topics from the queue"));
    }

    /** The error for a refusal of a coordinator. Clients try again if the cause is a leader or controller that moves. */
    static short code(Outcome.Rejected<?> rejected) {
        return switch (rejected.fault()) {
            case LEADER_NOT_AVAILABLE, NOT_LEADER, NOT_ENOUGH_REPLICAS, NOT_CONTROLLER ->
                Errors.COORDINATOR_LOAD_IN_PROGRESS.code();
            case Fault other -> GroupErrors.of(other).code();
        };
    }
}
