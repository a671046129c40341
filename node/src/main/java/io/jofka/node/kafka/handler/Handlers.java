package io.jofka.node.kafka.handler;

import io.jofka.node.broker.LeaderElections;
import io.jofka.node.kafka.ApiTable;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.ServedApi;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The table of all supported APIs. ApiVersions lists exactly these. */
public final class Handlers {
    private Handlers() {}

    public static ApiTable of(KafkaConfig config, HandlerServices services) {
        List<ServedApi<?>> apis = new ArrayList<>();
        apis.addAll(data(config, services));
        apis.addAll(producersAndConsumers(services));
        apis.addAll(new TransactionHandlers(services.transactions(), services.images()).all());
        apis.addAll(GroupHandlers.offsets(services));
        apis.addAll(GroupHandlers.members(config, services));
        apis.addAll(GroupHandlers.descriptions(services));
        apis.addAll(topics(config, services));
        apis.addAll(configs(config, services));
        apis.addAll(descriptions(config, services));
        apis.addAll(cluster(config, services));
        apis.addAll(operations(config, services));
        apis.addAll(users(config, services));
        apis.addAll(AclHandlers.of(services.metadata().access(), services.images(), config.limits()));
        apis.addAll(QuotaHandlers.of(services.metadata().access(), services.images(), config.limits()));
        apis.addAll(SaslHandlers.all());
        apis.addAll(new TransactionAdminHandlers(
                        services.transactions(),
                        services.images(),
                        services.node().clock())
                .all());
        WriteTxnMarkersHandler markers =
                new WriteTxnMarkersHandler(services.transactions(), services.images(), config.nodeId());
        apis.add(new ServedApi<WriteTxnMarkersRequestData>(
                ApiKeys.WRITE_TXN_MARKERS,
                WriteTxnMarkersRequestData::new,
                (request, _) -> markers.handle(request),
                "ends transactions that no coordinator knows"));
        List<ApiKeys> keys = new ArrayList<>(apis.stream().map(ServedApi::key).toList());
        keys.add(ApiKeys.API_VERSIONS);
        ApiVersionsHandler versions = new ApiVersionsHandler(keys, config.nodeId(), services.images());
        apis.add(new ServedApi<ApiVersionsRequestData>(
                ApiKeys.API_VERSIONS,
                ApiVersionsHandler::read,
                versions::handle,
                "announces exactly this table, and the features metadata.version, group.version,"
                        + " transaction.version and streams.version of Kafka 4.4"));
        return new ApiTable(apis);
    }

    private static List<ServedApi<?>> data(KafkaConfig config, HandlerServices services) {
        ProduceHandler produce = new ProduceHandler(
                services.partitions().produce(),
                services.images(),
                services.node().clock());
        FetchSessions sessions = new FetchSessions(
                FetchSessions.room(Runtime.getRuntime().maxMemory()),
                services.node().clock(),
                services.node().random());
        FetchHandler fetch = new FetchHandler(
                services.partitions().fetch(), services.images(), config.limits(), services.traffic(), sessions);
        ListOffsetsHandler listOffsets =
                new ListOffsetsHandler(services.partitions().offsets(), services.images());
        MetadataHandler metadata =
                new MetadataHandler(config, services.metadata(), services.node().clock());
        return List.of(
                new ServedApi<ProduceRequestData>(
                        ApiKeys.PRODUCE,
                        ProduceRequestData::new,
                        produce::handle,
                        "announced from version 0, as Kafka does, so that old clients compress"),
                new ServedApi<FetchRequestData>(
                        ApiKeys.FETCH,
                        FetchRequestData::new,
                        fetch::handle,
                        true,
                        "fetch sessions for 20 or more partitions; no replica fetches; no rack awareness"),
                new ServedApi<ListOffsetsRequestData>(
                        ApiKeys.LIST_OFFSETS,
                        ListOffsetsRequestData::new,
                        listOffsets::handle,
                        true,
                        "no tiered storage: timestamp -4 returns the earliest offset, -5 and -6 return none"),
                new ServedApi<MetadataRequestData>(
                        ApiKeys.METADATA,
                        MetadataRequestData::new,
                        metadata::handle,
                        "creates missing topics if both client and node allow it"));
    }

    private static List<ServedApi<?>> producersAndConsumers(HandlerServices services) {
        return List.of(
                new ServedApi<InitProducerIdRequestData>(
                        ApiKeys.INIT_PRODUCER_ID,
                        InitProducerIdRequestData::new,
                        new InitProducerIdHandler(services.producerIds(), services.transactions())::handle,
                        ""),
                new ServedApi<OffsetForLeaderEpochRequestData>(
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        OffsetForLeaderEpochRequestData::new,
                        new OffsetForLeaderEpochHandler(services.partitions().offsets(), services.images())::handle,
                        ""),
                new ServedApi<DeleteRecordsRequestData>(
                        ApiKeys.DELETE_RECORDS,
                        DeleteRecordsRequestData::new,
                        new DeleteRecordsHandler(services.partitions().offsets(), services.images())::handle,
                        ""));
    }

    private static List<ServedApi<?>> topics(KafkaConfig config, HandlerServices services) {
        KafkaConfigs configs = new KafkaConfigs(services.metadata().configs(), services.images());
        return List.of(
                new ServedApi<CreateTopicsRequestData>(
                        ApiKeys.CREATE_TOPICS,
                        CreateTopicsRequestData::new,
                        new CreateTopicsHandler(services.metadata(), config.limits(), configs)::handle,
                        ""),
                new ServedApi<DeleteTopicsRequestData>(
                        ApiKeys.DELETE_TOPICS,
                        DeleteTopicsRequestData::new,
                        new DeleteTopicsHandler(services.metadata(), config.limits())::handle,
                        ""),
                new ServedApi<CreatePartitionsRequestData>(
                        ApiKeys.CREATE_PARTITIONS,
                        CreatePartitionsRequestData::new,
                        new CreatePartitionsHandler(services.metadata().topics(), services.images(), config.limits())
                                ::handle,
                        ""));
    }

    private static List<ServedApi<?>> configs(KafkaConfig config, HandlerServices services) {
        BrokerLoggers loggers = new BrokerLoggers();
        IncrementalAlterConfigsHandler incremental = new IncrementalAlterConfigsHandler(
                services.metadata(), config, loggers, services.access().audit());
        KafkaConfigs texts = new KafkaConfigs(services.metadata().configs(), services.images());
        return List.of(
                new ServedApi<DescribeConfigsRequestData>(
                        ApiKeys.DESCRIBE_CONFIGS,
                        DescribeConfigsRequestData::new,
                        new DescribeConfigsHandler(texts, services.images(), config, loggers)::handle,
                        "topics, brokers, groups, client metrics, and the loggers of the receiving node"),
                new ServedApi<IncrementalAlterConfigsRequestData>(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        IncrementalAlterConfigsRequestData::new,
                        incremental::handle,
                        "as DescribeConfigs; logger levels last until the node restarts"),
                new ServedApi<AlterConfigsRequestData>(
                        ApiKeys.ALTER_CONFIGS,
                        AlterConfigsRequestData::new,
                        new AlterConfigsHandler(incremental, services.images())::handle,
                        "as DescribeConfigs, without loggers; deletes configurations that the request omits"),
                new ServedApi<ListConfigResourcesRequestData>(
                        ApiKeys.LIST_CONFIG_RESOURCES,
                        ListConfigResourcesRequestData::new,
                        new ListConfigResourcesHandler(services.images())::handle,
                        "lists only groups and client metrics that have a configuration"));
    }

    private static List<ServedApi<?>> descriptions(KafkaConfig config, HandlerServices services) {
        return List.of(
                new ServedApi<DescribeLogDirsRequestData>(
                        ApiKeys.DESCRIBE_LOG_DIRS,
                        DescribeLogDirsRequestData::new,
                        new DescribeLogDirsHandler(services.partitions().replicas(), services.images())::handle,
                        "one log directory per node"),
                new ServedApi<AlterReplicaLogDirsRequestData>(
                        ApiKeys.ALTER_REPLICA_LOG_DIRS,
                        AlterReplicaLogDirsRequestData::new,
                        new AlterReplicaLogDirsHandler(
                                services.partitions().replicas(), services.images(), config.nodeId())::handle,
                        "moves nothing: a node has one log directory"),
                new ServedApi<DescribeClusterRequestData>(
                        ApiKeys.DESCRIBE_CLUSTER,
                        DescribeClusterRequestData::new,
                        new DescribeClusterHandler(services.images(), config.nodeId())::handle,
                        "brokers only"),
                new ServedApi<DescribeTopicPartitionsRequestData>(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        DescribeTopicPartitionsRequestData::new,
                        new DescribeTopicPartitionsHandler(services.images())::handle,
                        "at most 2000 partitions per page"),
                new ServedApi<DescribeProducersRequestData>(
                        ApiKeys.DESCRIBE_PRODUCERS,
                        DescribeProducersRequestData::new,
                        new DescribeProducersHandler(
                                services.partitions().replicas(), services.images(), config.nodeId())::handle,
                        ""));
    }

    private static List<ServedApi<?>> cluster(KafkaConfig config, HandlerServices services) {
        LeaderElections elections = new LeaderElections(
                services.metadata().cluster(),
                services.images(),
                services.partitions().replicas());
        return List.of(
                new ServedApi<ElectLeadersRequestData>(
                        ApiKeys.ELECT_LEADERS,
                        ElectLeadersRequestData::new,
                        new ElectLeadersHandler(elections, services.images(), config.limits())::handle,
                        "an unclean election chooses the live replica with the most records"),
                new ServedApi<AlterPartitionReassignmentsRequestData>(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        AlterPartitionReassignmentsRequestData::new,
                        new AlterPartitionReassignmentsHandler(
                                services.metadata().cluster(), services.images(), config.limits())::handle,
                        ""),
                new ServedApi<ListPartitionReassignmentsRequestData>(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        ListPartitionReassignmentsRequestData::new,
                        new ListPartitionReassignmentsHandler(services.images())::handle,
                        ""),
                new ServedApi<DescribeQuorumRequestData>(
                        ApiKeys.DESCRIBE_QUORUM,
                        DescribeQuorumRequestData::new,
                        new DescribeQuorumHandler(
                                services.metadata().quorum(),
                                services.images(),
                                services.node().clock())::handle,
                        "as seen by the quorum leader; returns the endpoints of the internal network"));
    }

    private static List<ServedApi<?>> users(KafkaConfig config, HandlerServices services) {
        UserScramHandlers users = new UserScramHandlers(services.users(), config.limits());
        return List.of(
                new ServedApi<DescribeUserScramCredentialsRequestData>(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        DescribeUserScramCredentialsRequestData::new,
                        users::describe,
                        ""),
                new ServedApi<AlterUserScramCredentialsRequestData>(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        AlterUserScramCredentialsRequestData::new,
                        users::alter,
                        "the changes of one user succeed or fail together"));
    }

    private static List<ServedApi<?>> operations(KafkaConfig config, HandlerServices services) {
        RaftVoterHandlers voters = new RaftVoterHandlers(services.metadata().quorum(), services.images());
        return List.of(
                new ServedApi<UpdateFeaturesRequestData>(
                        ApiKeys.UPDATE_FEATURES,
                        UpdateFeaturesRequestData::new,
                        new UpdateFeaturesHandler(services.images())::handle,
                        "accepts only the current levels"),
                new ServedApi<UnregisterBrokerRequestData>(
                        ApiKeys.UNREGISTER_BROKER,
                        UnregisterBrokerRequestData::new,
                        new UnregisterBrokerHandler(services.metadata().cluster(), services.images(), config.limits())
                                ::handle,
                        "requires a stopped node without replicas"),
                new ServedApi<AddRaftVoterRequestData>(
                        ApiKeys.ADD_RAFT_VOTER,
                        AddRaftVoterRequestData::new,
                        voters::add,
                        "requires jofka.controller.voters-may-change"),
                new ServedApi<RemoveRaftVoterRequestData>(
                        ApiKeys.REMOVE_RAFT_VOTER,
                        RemoveRaftVoterRequestData::new,
                        voters::remove,
                        "requires jofka.controller.voters-may-change"));
    }
}
