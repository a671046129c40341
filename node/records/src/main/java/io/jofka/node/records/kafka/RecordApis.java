package io.jofka.node.records.kafka;

import static io.jofka.node.access.AclOperation.CLUSTER_ACTION;
import static io.jofka.node.access.AclOperation.DELETE;
import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.AclOperation.WRITE;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.access.ResourceType.TRANSACTIONAL_ID;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.common.MemoryBudget;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.server.Platform;
import java.util.List;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The Kafka APIs that write, read and delete records. */
public final class RecordApis {
    private RecordApis() {}

    public static List<ServedApi<?>> of(Platform platform) {
        ProduceHandler produce =
                new ProduceHandler(platform.partitions().produce(), platform.images(), platform.clock());
        FetchSessions sessions = new FetchSessions(
                FetchSessions.maxPartitions(platform.node()
                        .memory()
                        .account(MemoryBudget.Part.FETCH_SESSIONS)
                        .maxBytes()),
                platform.clock(),
                platform.node().random());
        FetchHandler fetch = new FetchHandler(
                platform.partitions().fetch(),
                platform.images(),
                platform.kafka().limits(),
                platform.traffic(),
                sessions);
        ListOffsetsHandler listOffsets =
                new ListOffsetsHandler(platform.partitions().offsets(), platform.images());

        return List.of(
                new ServedApi<ProduceRequestData>(
                        ApiKeys.PRODUCE,
                        needs(TOPIC, WRITE).and(TRANSACTIONAL_ID, WRITE),
                        ProduceRequestData::new,
                        produce,
                        "announced from version 0, as Kafka does, so that old clients compress"),
                new ServedApi<FetchRequestData>(
                        ApiKeys.FETCH,
                        needs(TOPIC, READ),
                        FetchRequestData::new,
                        fetch::handle,
                        "fetch sessions for 20 or more partitions; no replica fetches; `client.rack` reads from followers"),
                new ServedApi<ListOffsetsRequestData>(
                        ApiKeys.LIST_OFFSETS,
                        needs(TOPIC, DESCRIBE),
                        ListOffsetsRequestData::new,
                        listOffsets::handle,
                        "waits up to 4 s for the object store, whatever the timeout of the request"),
                new ServedApi<OffsetForLeaderEpochRequestData>(
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        needs(TOPIC, DESCRIBE, CLUSTER_ACTION),
                        OffsetForLeaderEpochRequestData::new,
                        new OffsetForLeaderEpochHandler(platform.partitions().offsets(), platform.images())::handle,
                        ""),
                new ServedApi<DeleteRecordsRequestData>(
                        ApiKeys.DELETE_RECORDS,
                        needs(TOPIC, DELETE),
                        DeleteRecordsRequestData::new,
                        new DeleteRecordsHandler(platform.partitions().offsets(), platform.images())::handle,
                        ""));
    }
}
