package io.jofka.node.admin.kafka;

import static io.jofka.node.access.AclOperation.ALTER;
import static io.jofka.node.access.AclOperation.ALTER_CONFIGS;
import static io.jofka.node.access.AclOperation.CREATE;
import static io.jofka.node.access.AclOperation.DELETE;
import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.AclOperation.DESCRIBE_CONFIGS;
import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.ResourceType.CLUSTER;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.kafka.ApiRights.NOTHING;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.broker.LeaderElections;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.ProtocolApis;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The Kafka APIs that describe and change topics, configurations, nodes, users, ACLs and quotas. */
public final class AdminApis {
    private final Platform platform;
    private final Extensions extensions;
    private final MetadataServices metadata;
    private final MetadataImages images;
    private final KafkaLimits limits;

    private AdminApis(Platform platform, Extensions extensions) {
        this.extensions = extensions;
        this.platform = platform;
        this.metadata = platform.metadata();
        this.images = platform.images();
        this.limits = platform.kafka().limits();
    }

    public static List<ServedApi<?>> of(Platform platform, Extensions extensions) {
        return new AdminApis(platform, extensions).all();
    }

    private List<ServedApi<?>> all() {
        return Stream.of(
                        topics(),
                        configs(),
                        descriptions(),
                        cluster(),
                        operations(),
                        users(),
                        AclHandlers.of(metadata.access(), images, limits),
                        QuotaHandlers.of(metadata.access(), images, limits))
                .flatMap(List::stream)
                .toList();
    }

    private List<ServedApi<?>> topics() {
        KafkaConfigs configs = new KafkaConfigs(metadata.configs(), images);
        return List.of(
                new ServedApi<MetadataRequestData>(
                        ApiKeys.METADATA,
                        needs(TOPIC, DESCRIBE),
                        MetadataRequestData::new,
                        new MetadataHandler(platform.kafka(), metadata, platform.clock())::handle,
                        "creates missing topics if both client and node allow it"),
                new ServedApi<CreateTopicsRequestData>(
                        ApiKeys.CREATE_TOPICS,
                        needs(TOPIC, CREATE, CREATE),
                        CreateTopicsRequestData::new,
                        new CreateTopicsHandler(metadata, limits, configs)::handle,
                        ""),
                new ServedApi<DeleteTopicsRequestData>(
                        ApiKeys.DELETE_TOPICS,
                        needs(TOPIC, DELETE, DELETE),
                        DeleteTopicsRequestData::new,
                        new DeleteTopicsHandler(metadata, limits)::handle,
                        ""),
                new ServedApi<CreatePartitionsRequestData>(
                        ApiKeys.CREATE_PARTITIONS,
                        needs(TOPIC, ALTER),
                        CreatePartitionsRequestData::new,
                        new CreatePartitionsHandler(metadata.topics(), images, limits)::handle,
                        ""));
    }

    private List<ServedApi<?>> configs() {
        BrokerLoggers loggers = new BrokerLoggers();
        IncrementalAlterConfigsHandler incremental = new IncrementalAlterConfigsHandler(
                metadata, platform.kafka(), loggers, platform.security().audit(), extensions::topicsOfGroup);
        KafkaConfigs texts = new KafkaConfigs(metadata.configs(), images);
        return List.of(
                new ServedApi<DescribeConfigsRequestData>(
                        ApiKeys.DESCRIBE_CONFIGS,
                        needs(CLUSTER, DESCRIBE_CONFIGS)
                                .and(TOPIC, DESCRIBE_CONFIGS)
                                .and(GROUP, DESCRIBE_CONFIGS),
                        DescribeConfigsRequestData::new,
                        new DescribeConfigsHandler(texts, images, platform.kafka(), loggers)::handle,
                        "topics, brokers, groups, client metrics, and the loggers of the receiving node"),
                new ServedApi<IncrementalAlterConfigsRequestData>(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        needs(CLUSTER, ALTER_CONFIGS).and(TOPIC, ALTER_CONFIGS).and(GROUP, ALTER_CONFIGS),
                        IncrementalAlterConfigsRequestData::new,
                        incremental::handle,
                        "as DescribeConfigs; logger levels last until the node restarts"),
                new ServedApi<AlterConfigsRequestData>(
                        ApiKeys.ALTER_CONFIGS,
                        needs(CLUSTER, ALTER_CONFIGS).and(TOPIC, ALTER_CONFIGS).and(GROUP, ALTER_CONFIGS),
                        AlterConfigsRequestData::new,
                        new AlterConfigsHandler(incremental, images)::handle,
                        "as DescribeConfigs, without loggers; deletes configurations that the request omits"),
                new ServedApi<ListConfigResourcesRequestData>(
                        ApiKeys.LIST_CONFIG_RESOURCES,
                        needs(CLUSTER, DESCRIBE_CONFIGS),
                        ListConfigResourcesRequestData::new,
                        new ListConfigResourcesHandler(images)::handle,
                        "lists only groups and client metrics that have a configuration"));
    }

    private List<ServedApi<?>> descriptions() {
        return List.of(
                new ServedApi<DescribeLogDirsRequestData>(
                        ApiKeys.DESCRIBE_LOG_DIRS,
                        needs(CLUSTER, DESCRIBE),
                        DescribeLogDirsRequestData::new,
                        new DescribeLogDirsHandler(platform.partitions().replicas(), images)::handle,
                        "one log directory per node"),
                new ServedApi<AlterReplicaLogDirsRequestData>(
                        ApiKeys.ALTER_REPLICA_LOG_DIRS,
                        needs(CLUSTER, ALTER),
                        AlterReplicaLogDirsRequestData::new,
                        new AlterReplicaLogDirsHandler(platform.partitions().replicas(), images, platform.nodeId())
                                ::handle,
                        "moves nothing: a node has one log directory"),
                new ServedApi<DescribeClusterRequestData>(
                        ApiKeys.DESCRIBE_CLUSTER,
                        NOTHING,
                        DescribeClusterRequestData::new,
                        new DescribeClusterHandler(images, platform.nodeId())::handle,
                        "brokers only"),
                new ServedApi<DescribeTopicPartitionsRequestData>(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        needs(TOPIC, DESCRIBE),
                        DescribeTopicPartitionsRequestData::new,
                        new DescribeTopicPartitionsHandler(images)::handle,
                        "at most 2000 partitions per page"),
                new ServedApi<DescribeProducersRequestData>(
                        ApiKeys.DESCRIBE_PRODUCERS,
                        needs(TOPIC, READ),
                        DescribeProducersRequestData::new,
                        new DescribeProducersHandler(platform.partitions().replicas(), images, platform.nodeId())
                                ::handle,
                        ""));
    }

    private List<ServedApi<?>> cluster() {
        LeaderElections elections = new LeaderElections(
                metadata.cluster(), images, platform.partitions().replicas());
        return List.of(
                new ServedApi<ElectLeadersRequestData>(
                        ApiKeys.ELECT_LEADERS,
                        needs(CLUSTER, ALTER),
                        ElectLeadersRequestData::new,
                        new ElectLeadersHandler(elections, images, limits)::handle,
                        "an unclean election chooses the live replica with the most records"),
                new ServedApi<AlterPartitionReassignmentsRequestData>(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        needs(CLUSTER, ALTER),
                        AlterPartitionReassignmentsRequestData::new,
                        new AlterPartitionReassignmentsHandler(metadata.cluster(), images, limits)::handle,
                        ""),
                new ServedApi<ListPartitionReassignmentsRequestData>(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        needs(CLUSTER, DESCRIBE),
                        ListPartitionReassignmentsRequestData::new,
                        new ListPartitionReassignmentsHandler(images)::handle,
                        ""),
                new ServedApi<DescribeQuorumRequestData>(
                        ApiKeys.DESCRIBE_QUORUM,
                        needs(CLUSTER, DESCRIBE),
                        DescribeQuorumRequestData::new,
                        new DescribeQuorumHandler(metadata.quorum(), images, platform.clock())::handle,
                        "as seen by the quorum leader; returns the endpoints of the internal network"));
    }

    private List<ServedApi<?>> users() {
        UserScramHandlers users = new UserScramHandlers(platform.security().users(), limits);
        return List.of(
                new ServedApi<DescribeUserScramCredentialsRequestData>(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        needs(CLUSTER, DESCRIBE),
                        DescribeUserScramCredentialsRequestData::new,
                        users::describe,
                        ""),
                new ServedApi<AlterUserScramCredentialsRequestData>(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        needs(CLUSTER, ALTER),
                        AlterUserScramCredentialsRequestData::new,
                        users::alter,
                        "the changes of one user succeed or fail together"));
    }

    private List<ServedApi<?>> operations() {
        RaftVoterHandlers voters = new RaftVoterHandlers(metadata.quorum(), images);
        return List.of(
                new ServedApi<UpdateFeaturesRequestData>(
                        ApiKeys.UPDATE_FEATURES,
                        needs(CLUSTER, ALTER),
                        UpdateFeaturesRequestData::new,
                        new UpdateFeaturesHandler(ProtocolApis.FEATURE_LEVELS)::handle,
                        "accepts only the current levels"),
                new ServedApi<UnregisterBrokerRequestData>(
                        ApiKeys.UNREGISTER_BROKER,
                        needs(CLUSTER, ALTER),
                        UnregisterBrokerRequestData::new,
                        new UnregisterBrokerHandler(metadata.cluster(), images, limits)::handle,
                        "requires a stopped node without replicas"),
                new ServedApi<AddRaftVoterRequestData>(
                        ApiKeys.ADD_RAFT_VOTER,
                        needs(CLUSTER, ALTER),
                        AddRaftVoterRequestData::new,
                        voters::add,
                        "the node must list itself in server.cluster.peers"),
                new ServedApi<RemoveRaftVoterRequestData>(
                        ApiKeys.REMOVE_RAFT_VOTER,
                        needs(CLUSTER, ALTER),
                        RemoveRaftVoterRequestData::new,
                        voters::remove,
                        "a leader first hands over"));
    }
}
