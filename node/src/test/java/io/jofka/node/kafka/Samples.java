package io.jofka.node.kafka;

import io.jofka.node.records.kafka.PlainData;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** For each API and version: a request with everything in it that the version has, one that is refused, one of defaults. */
final class Samples {
    private final FakeCluster cluster;

    Samples(FakeCluster cluster) {
        this.cluster = cluster;
    }

    static ApiMessage defaults(ApiKeys key) {
        ApiMessage message = ApiMessageType.fromApiKey(key.id).newRequest();
        if (message instanceof ApiVersionsRequestData versions) {
            versions.setClientSoftwareName("a").setClientSoftwareVersion("1");
        }
        return message;
    }

    /** {@code topic} exists for a good request and does not for a refused one. */
    ApiMessage of(ApiKeys key, int version, String topic) {
        return switch (key) {
            case PRODUCE -> PlainData.produce(cluster, topic, 0, -1, PlainData.records("one", "two"));
            case FETCH -> PlainData.fetch(cluster, topic, 0, 0, 0).setIsolationLevel((byte) 1);
            case LIST_OFFSETS -> PlainData.listOffsets(topic, 0, version % 2 == 0 ? -1 : 5);
            case METADATA ->
                new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestTopic().setName(topic)))
                        .setAllowAutoTopicCreation(version < 4)
                        .setIncludeTopicAuthorizedOperations(version >= 8)
                        .setIncludeClusterAuthorizedOperations(version >= 8 && version <= 10);
            case API_VERSIONS ->
                new ApiVersionsRequestData().setClientSoftwareName("sweep").setClientSoftwareVersion("1.0");
            case FIND_COORDINATOR -> {
                var find = new FindCoordinatorRequestData().setKeyType((byte) (version >= 1 ? 1 : 0));
                yield version >= 4 ? find.setCoordinatorKeys(List.of(topic, "other")) : find.setKey(topic);
            }
            case INIT_PRODUCER_ID ->
                new InitProducerIdRequestData()
                        .setTransactionalId(topic.equals("t") ? null : topic)
                        .setTransactionTimeoutMs(1000)
                        .setProducerId(version >= 3 ? 7 : -1)
                        .setProducerEpoch((short) (version >= 3 ? 1 : -1));
            case OFFSET_FOR_LEADER_EPOCH -> {
                var topics = new OffsetForLeaderTopicCollection();
                topics.add(new OffsetForLeaderTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new OffsetForLeaderPartition()
                                .setPartition(0)
                                .setLeaderEpoch(0)
                                .setCurrentLeaderEpoch(0))));
                yield new OffsetForLeaderEpochRequestData().setTopics(topics);
            }
            default -> admin(key, version, topic);
        };
    }

    private ApiMessage admin(ApiKeys key, int version, String topic) {
        return switch (key) {
            case CREATE_TOPICS -> {
                var request = new CreateTopicsRequestData().setValidateOnly(true);
                var configs = new CreateTopicsRequestData.CreatableTopicConfigCollection();
                configs.add(new CreatableTopicConfig()
                        .setName(topic.equals("t") ? "retention.ms" : "no.such.config")
                        .setValue("1000"));
                request.topics()
                        .add(new CreatableTopic()
                                .setName(topic + "-new")
                                .setNumPartitions(3)
                                .setReplicationFactor((short) 1)
                                .setConfigs(configs));
                yield request;
            }
            case DELETE_TOPICS -> {
                var delete = new DeleteTopicsRequestData().setTimeoutMs(100);
                String name = topic.equals("t") ? "throw-away" : topic;
                cluster.add("throw-away", 1, Map.of());
                yield version >= 6
                        ? delete.setTopics(List.of(
                                new DeleteTopicState().setName(name),
                                new DeleteTopicState().setTopicId(PlainData.id(cluster, "none"))))
                        : delete.setTopicNames(List.of(name));
            }
            case DELETE_RECORDS ->
                new DeleteRecordsRequestData()
                        .setTimeoutMs(100)
                        .setTopics(List.of(new DeleteRecordsTopic()
                                .setName(topic)
                                .setPartitions(List.of(new DeleteRecordsPartition()
                                        .setPartitionIndex(0)
                                        .setOffset(0)))));
            case CREATE_PARTITIONS -> {
                var request = new CreatePartitionsRequestData().setTimeoutMs(100);
                request.topics()
                        .add(new CreatePartitionsTopic()
                                .setName(topic)
                                .setCount(1)
                                .setAssignments(null));
                yield request;
            }
            default -> descriptions(key, version, topic);
        };
    }

    private ApiMessage descriptions(ApiKeys key, int version, String topic) {
        return switch (key) {
            case DESCRIBE_CONFIGS ->
                new DescribeConfigsRequestData()
                        .setIncludeSynonyms(true)
                        .setIncludeDocumentation(version >= 3)
                        .setResources(List.of(
                                new DescribeConfigsResource()
                                        .setResourceType((byte) 2)
                                        .setResourceName(topic)
                                        .setConfigurationKeys(null),
                                new DescribeConfigsResource()
                                        .setResourceType((byte) 4)
                                        .setResourceName(topic.equals("t") ? "1" : "77")));
            case INCREMENTAL_ALTER_CONFIGS -> {
                var request = new IncrementalAlterConfigsRequestData();
                var resource =
                        new AlterConfigsResource().setResourceType((byte) 2).setResourceName(topic);
                resource.configs()
                        .add(new AlterableConfig()
                                .setName(topic.equals("t") ? "retention.ms" : "no.such.config")
                                .setConfigOperation((byte) 0)
                                .setValue("5"));
                request.resources().add(resource);
                yield request;
            }
            case ALTER_REPLICA_LOG_DIRS -> {
                var directory = new AlterReplicaLogDirsRequestData.AlterReplicaLogDir().setPath("/logs");
                directory
                        .topics()
                        .add(new AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic()
                                .setName(topic)
                                .setPartitions(List.of(0)));
                var request = new AlterReplicaLogDirsRequestData();
                request.dirs().add(directory);
                yield request;
            }
            case DESCRIBE_LOG_DIRS -> {
                var topics = new DescribeLogDirsRequestData.DescribableLogDirTopicCollection();
                topics.add(new DescribeLogDirsRequestData.DescribableLogDirTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(0)));
                yield new DescribeLogDirsRequestData().setTopics(topic.equals("t") ? topics : null);
            }
            case DESCRIBE_CLUSTER ->
                new DescribeClusterRequestData()
                        .setIncludeClusterAuthorizedOperations(true)
                        .setIncludeFencedBrokers(version >= 2)
                        .setEndpointType((byte) (version >= 1 && !topic.equals("t") ? 2 : 1));
            case DESCRIBE_TOPIC_PARTITIONS ->
                new DescribeTopicPartitionsRequestData()
                        .setResponsePartitionLimit(1)
                        .setTopics(List.of(new TopicRequest().setName(topic), new TopicRequest().setName("a")));
            default -> leadership(key, version, topic);
        };
    }

    private ApiMessage leadership(ApiKeys key, int version, String topic) {
        return switch (key) {
            case ELECT_LEADERS -> {
                var topics = new ElectLeadersRequestData.TopicPartitionsCollection();
                topics.add(new ElectLeadersRequestData.TopicPartitions()
                        .setTopic(topic)
                        .setPartitions(List.of(0, 1)));
                yield new ElectLeadersRequestData()
                        .setElectionType((byte) (version >= 1 ? 1 : 0))
                        .setTopicPartitions(topics)
                        .setTimeoutMs(100);
            }
            case ALTER_PARTITION_REASSIGNMENTS ->
                new AlterPartitionReassignmentsRequestData()
                        .setTimeoutMs(100)
                        .setTopics(List.of(new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                                .setName(topic)
                                .setPartitions(List.of(
                                        new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                                                .setPartitionIndex(0)
                                                .setReplicas(List.of(1)),
                                        new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                                                .setPartitionIndex(1)
                                                .setReplicas(null)))));
            case LIST_PARTITION_REASSIGNMENTS ->
                new ListPartitionReassignmentsRequestData()
                        .setTimeoutMs(100)
                        .setTopics(List.of(new ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics()
                                .setName(topic)
                                .setPartitionIndexes(List.of(0))));
            case DESCRIBE_QUORUM ->
                new DescribeQuorumRequestData()
                        .setTopics(List.of(new DescribeQuorumRequestData.TopicData()
                                .setTopicName(topic.equals("t") ? "__cluster_metadata" : topic)
                                .setPartitions(
                                        List.of(new DescribeQuorumRequestData.PartitionData().setPartitionIndex(0)))));
            case ALTER_CONFIGS -> {
                var request = new AlterConfigsRequestData();
                request.resources()
                        .add(new AlterConfigsRequestData.AlterConfigsResource()
                                .setResourceType((byte) 2)
                                .setResourceName(topic));
                yield request;
            }
            case DESCRIBE_PRODUCERS -> {
                var request = new DescribeProducersRequestData();
                request.topics()
                        .add(new DescribeProducersRequestData.TopicRequest()
                                .setName(topic)
                                .setPartitionIndexes(List.of(0, 7)));
                yield request;
            }
            case DESCRIBE_TRANSACTIONS -> new DescribeTransactionsRequestData().setTransactionalIds(List.of(topic));
            case CREATE_ACLS ->
                new CreateAclsRequestData()
                        .setCreations(List.of(new CreateAclsRequestData.AclCreation()
                                .setResourceType((byte) 2)
                                .setResourceName(topic)
                                .setPrincipal("User:a")
                                .setHost("*")
                                .setOperation((byte) 3)
                                .setPermissionType((byte) 3)));
            case DELETE_ACLS ->
                new DeleteAclsRequestData()
                        .setFilters(List.of(new DeleteAclsRequestData.DeleteAclsFilter()
                                .setResourceTypeFilter((byte) 2)
                                .setResourceNameFilter(topic)
                                .setOperation((byte) 1)
                                .setPermissionType((byte) 1)));
            case DESCRIBE_ACLS ->
                new DescribeAclsRequestData()
                        .setResourceTypeFilter((byte) 2)
                        .setPatternTypeFilter((byte) 3)
                        .setOperation((byte) 1)
                        .setPermissionType((byte) 1);
            case DESCRIBE_CLIENT_QUOTAS, DESCRIBE_USER_SCRAM_CREDENTIALS, LIST_TRANSACTIONS, LIST_CONFIG_RESOURCES ->
                defaults(key);
            default -> operations(key, version, topic);
        };
    }

    private ApiMessage operations(ApiKeys key, int version, String topic) {
        return switch (key) {
            case ALTER_CLIENT_QUOTAS ->
                new AlterClientQuotasRequestData()
                        .setEntries(List.of(new AlterClientQuotasRequestData.EntryData()
                                .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                                        .setEntityType("client-id")
                                        .setEntityName(topic)))
                                .setOps(List.of(new AlterClientQuotasRequestData.OpData()
                                        .setKey("producer_byte_rate")
                                        .setValue(5)
                                        .setRemove(topic.equals("t"))))));
            case ALTER_USER_SCRAM_CREDENTIALS ->
                new AlterUserScramCredentialsRequestData()
                        .setDeletions(List.of(new AlterUserScramCredentialsRequestData.ScramCredentialDeletion()
                                .setName(topic)
                                .setMechanism((byte) 1)));
            case SASL_HANDSHAKE -> new SaslHandshakeRequestData().setMechanism("SCRAM-SHA-256");
            case SASL_AUTHENTICATE -> new SaslAuthenticateRequestData().setAuthBytes(new byte[] {'n', ',', ','});
            case UPDATE_FEATURES -> {
                var request = new UpdateFeaturesRequestData();
                request.featureUpdates()
                        .add(new UpdateFeaturesRequestData.FeatureUpdateKey()
                                .setFeature("metadata.version")
                                .setMaxVersionLevel((short) (topic.equals("t") ? 33 : 7)));
                yield request;
            }
            case WRITE_TXN_MARKERS ->
                new WriteTxnMarkersRequestData()
                        .setMarkers(List.of(new WritableTxnMarker()
                                .setProducerId(7)
                                .setTopics(List.of(new WritableTxnMarkerTopic()
                                        .setName(topic)
                                        .setPartitionIndexes(List.of(0))))));
            case UNREGISTER_BROKER ->
                new UnregisterBrokerRequestData().setBrokerId(topic.equals("t") ? FakeAdmin.GONE : 77);
            case ADD_RAFT_VOTER, REMOVE_RAFT_VOTER -> defaults(key);
            default -> GroupSamples.of(key, version, topic, PlainData.id(cluster, topic));
        };
    }
}
