package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import io.jofka.node.records.kafka.PlainData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HandlersTest {
    private WholeKafkaNode node;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode();
        node.cluster.add("t", 2, Map.of("retention.ms", "1000"));
        wire = node.connect();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    @Test
    void listOffsetsKnowsTheSpecialTimesOfEachVersion() throws IOException {
        wire.call(ApiKeys.PRODUCE, 9, PlainData.produce(node.cluster, "t", 0, 1, PlainData.records("a", "b")));
        assertThat(offset(11, -1), is(List.of(0L, 2L, -1L)));
        assertThat(offset(11, -2), is(List.of(0L, 0L, -1L)));
        assertThat(offset(11, -3), is(List.of(0L, 0L, 19L)));
        assertThat(offset(11, -4), is(List.of(0L, 0L, -1L)));
        assertThat(offset(11, -5), is(List.of(0L, -1L, -1L)));
        assertThat(offset(11, -6), is(List.of(0L, -1L, -1L)));
        assertThat(offset(11, 7), is(List.of(0L, 0L, 20L)));
        long unsupported = Errors.UNSUPPORTED_VERSION.code();
        assertThat(offset(6, -3), is(List.of(unsupported, -1L, -1L)));
        assertThat(offset(7, -4), is(List.of(unsupported, -1L, -1L)));
        assertThat(offset(8, -5), is(List.of(unsupported, -1L, -1L)));
        assertThat(offset(10, -6), is(List.of(unsupported, -1L, -1L)));
        assertThat(offset(11, -7), is(List.of(unsupported, -1L, -1L)));
    }

    @Test
    void anOldOffsetCommitSetsTheRetentionOfItsOffsets() throws IOException {
        commit("short", 3, 3_600_000);
        commit("unset", 3, -1);
        node.groups.pass(2 * 3_600_000);
        assertThat("its records still exist", committed("short"), is(5L));
        var _ = node.groups.ask(new ExpireOffsets(Map.of(), Long.MAX_VALUE), 0).join();
        assertThat(committed("short"), is(-1L));
        assertThat(committed("unset"), is(5L));
    }

    private void commit(String group, int version, long retentionMs) throws IOException {
        OffsetCommitRequestPartition partition =
                new OffsetCommitRequestPartition().setPartitionIndex(0).setCommittedOffset(5);
        wire.call(
                ApiKeys.OFFSET_COMMIT,
                version,
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setRetentionTimeMs(retentionMs)
                        .setTopics(List.of(
                                new OffsetCommitRequestTopic().setName("t").setPartitions(List.of(partition)))));
    }

    private long committed(String group) throws IOException {
        return wire.call(
                        OffsetFetchResponseData.class,
                        ApiKeys.OFFSET_FETCH,
                        5,
                        new OffsetFetchRequestData()
                                .setGroupId(group)
                                .setTopics(List.of(new OffsetFetchRequestTopic()
                                        .setName("t")
                                        .setPartitionIndexes(List.of(0)))))
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .committedOffset();
    }

    private List<Long> offset(int version, long timestamp) throws IOException {
        var response = wire.call(
                        ListOffsetsResponseData.class,
                        ApiKeys.LIST_OFFSETS,
                        version,
                        PlainData.listOffsets("t", 0, timestamp))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        return List.of((long) response.errorCode(), response.offset(), response.timestamp());
    }

    @Test
    void metadataFindsTopicsByIdAndSaysWhichIdIsUnknown() throws IOException {
        Uuid id = PlainData.id(node.cluster, "t");
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(
                        new MetadataRequestTopic().setName(null).setTopicId(id),
                        new MetadataRequestTopic().setName(null).setTopicId(new Uuid(5, 5))));
        MetadataResponseData response = wire.call(MetadataResponseData.class, ApiKeys.METADATA, 13, request);
        List<Short> errors = new ArrayList<>();
        response.topics().forEach(topic -> errors.add(topic.errorCode()));
        assertThat(errors, contains((short) 0, Errors.UNKNOWN_TOPIC_ID.code()));
        assertThat(response.topics().find("t").partitions(), hasSize(2));
        assertThat(response.clusterId(), is("test-cluster-id-000000"));
    }

    @Test
    void metadataOfAllTopicsIsNullOrInVersionZeroTheEmptyList() throws IOException {
        MetadataRequestData none = new MetadataRequestData().setTopics(List.of());
        assertThat(
                wire.call(MetadataResponseData.class, ApiKeys.METADATA, 0, none).topics(), hasSize(1));
        assertThat(
                wire.call(MetadataResponseData.class, ApiKeys.METADATA, 1, none).topics(), hasSize(0));
        MetadataRequestData all = new MetadataRequestData().setTopics(null);
        assertThat(
                wire.call(MetadataResponseData.class, ApiKeys.METADATA, 1, all).topics(), hasSize(1));
    }

    @Test
    void aFetchOfUnknownPartitionsNamesEachFaultAndDoesNotWait() throws IOException {
        var request = PlainData.fetch(node.cluster, "absent", 0, 0, 60_000);
        FetchResponseData byId = wire.call(FetchResponseData.class, ApiKeys.FETCH, 13, request);
        assertThat(fetchError(byId), is(Errors.UNKNOWN_TOPIC_ID));
        FetchResponseData byName = wire.call(FetchResponseData.class, ApiKeys.FETCH, 12, request);
        assertThat(fetchError(byName), is(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        FetchResponseData beyond =
                wire.call(FetchResponseData.class, ApiKeys.FETCH, 12, PlainData.fetch(node.cluster, "t", 1, 99, 0));
        assertThat(fetchError(beyond), is(Errors.OFFSET_OUT_OF_RANGE));
        FetchResponseData negative = wire.call(
                FetchResponseData.class, ApiKeys.FETCH, 12, PlainData.fetch(node.cluster, "t", -3, 0, 60_000));
        assertThat(fetchError(negative), is(Errors.UNKNOWN_TOPIC_OR_PARTITION));
    }

    @Test
    void aFetchFromALeaderThatLacksReplicasIsEmptyAsInKafka() throws IOException {
        node.log.unsettled = true;
        try {
            FetchResponseData response =
                    wire.call(FetchResponseData.class, ApiKeys.FETCH, 12, PlainData.fetch(node.cluster, "t", 1, 0, 0));
            assertThat(fetchError(response), is(Errors.NONE));
            assertThat(
                    response.responses()
                            .getFirst()
                            .partitions()
                            .getFirst()
                            .records()
                            .sizeInBytes(),
                    is(0));
        } finally {
            node.log.unsettled = false;
        }
    }

    private static Errors fetchError(FetchResponseData response) {
        return Errors.forCode(
                response.responses().getFirst().partitions().getFirst().errorCode());
    }

    @Test
    void aProduceToAnUnknownTopicIdSaysSo() throws IOException {
        ProduceResponseData response = wire.call(
                ProduceResponseData.class,
                ApiKeys.PRODUCE,
                13,
                PlainData.produce(node.cluster, "absent", 0, -1, PlainData.records("x")));
        assertThat(
                response.responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst()
                        .errorCode(),
                is(Errors.UNKNOWN_TOPIC_ID.code()));
    }

    @Test
    void aClientThatMeantAnotherClusterIsSentToBootstrapAgain() throws IOException {
        ApiVersionsRequestData request = new ApiVersionsRequestData()
                .setClientSoftwareName("x")
                .setClientSoftwareVersion("1")
                .setClusterId("another")
                .setNodeId(1);
        ApiVersionsResponseData response = wire.call(ApiVersionsResponseData.class, ApiKeys.API_VERSIONS, 5, request);
        assertThat(response.errorCode(), is(Errors.REBOOTSTRAP_REQUIRED.code()));
        request.setClusterId("test-cluster-id-000000");
        response = wire.call(ApiVersionsResponseData.class, ApiKeys.API_VERSIONS, 5, request);
        assertThat(response.errorCode(), is((short) 0));
        response = wire.call(
                ApiVersionsResponseData.class, ApiKeys.API_VERSIONS, 4, request.setClientSoftwareName("bad name!"));
        assertThat(response.errorCode(), is(Errors.INVALID_REQUEST.code()));
    }

    @Test
    void groupsAndTransactionalIdsHaveACoordinator() throws IOException {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of("k"));
        assertThat(coordinator(request.setKeyType((byte) 0)).nodeId(), is(FakeCluster.NODE));
        assertThat(coordinator(request.setKeyType((byte) 1)).nodeId(), is(FakeCluster.NODE));
        assertThat(coordinator(request.setKeyType((byte) 2)).errorCode(), is(Errors.INVALID_REQUEST.code()));
        assertThat(coordinator(request.setKeyType((byte) 9)).errorCode(), is(Errors.INVALID_REQUEST.code()));
        InitProducerIdRequestData init = new InitProducerIdRequestData().setTransactionalId(null);
        InitProducerIdResponseData first =
                wire.call(InitProducerIdResponseData.class, ApiKeys.INIT_PRODUCER_ID, 4, init);
        InitProducerIdResponseData second =
                wire.call(InitProducerIdResponseData.class, ApiKeys.INIT_PRODUCER_ID, 4, init);
        assertThat(second.producerId(), is(not(equalTo(first.producerId()))));
    }

    @Test
    void transactionalIdKeepsItsProducerIdAndBadTransactionsAreRefused() throws IOException {
        node.cluster.add("ledger", 1, Map.of());
        InitProducerIdRequestData init =
                new InitProducerIdRequestData().setTransactionalId("tx").setTransactionTimeoutMs(1_000);
        InitProducerIdResponseData first =
                wire.call(InitProducerIdResponseData.class, ApiKeys.INIT_PRODUCER_ID, 5, init);
        InitProducerIdResponseData second =
                wire.call(InitProducerIdResponseData.class, ApiKeys.INIT_PRODUCER_ID, 5, init);
        assertThat(second.producerId(), is(first.producerId()));
        assertThat((int) second.producerEpoch(), is(first.producerEpoch() + 1));

        EndTxnRequestData end = new EndTxnRequestData()
                .setTransactionalId("tx")
                .setProducerId(first.producerId())
                .setProducerEpoch(first.producerEpoch());
        for (int version = 0; version <= 5; version++) {
            assertThat(
                    "version " + version,
                    wire.call(EndTxnResponseData.class, ApiKeys.END_TXN, version, end)
                            .errorCode(),
                    is((version < 2 ? Errors.INVALID_PRODUCER_EPOCH : Errors.PRODUCER_FENCED).code()));
        }
        AddPartitionsToTxnResponseData added = wire.call(
                AddPartitionsToTxnResponseData.class,
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                3,
                GroupSamples.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, "ledger", Uuid.ZERO_UUID));
        List<Short> errors = added.resultsByTopicV3AndBelow().iterator().next().resultsByPartition().stream()
                .map(AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult::partitionErrorCode)
                .toList();
        assertThat(
                "one bad partition stops all",
                errors,
                equalTo(List.of(Errors.OPERATION_NOT_ATTEMPTED.code(), Errors.UNKNOWN_TOPIC_OR_PARTITION.code())));
    }

    /** Without a new epoch, the end of one transaction looks like that of the next. */
    @Test
    void lateEndOfATransactionIsRefusedAndItsConnectionClosed() throws IOException {
        InitProducerIdResponseData owner = wire.call(
                InitProducerIdResponseData.class,
                ApiKeys.INIT_PRODUCER_ID,
                4,
                new InitProducerIdRequestData().setTransactionalId("tx").setTransactionTimeoutMs(60_000));
        EndTxnRequestData end = new EndTxnRequestData()
                .setTransactionalId("tx")
                .setProducerId(owner.producerId())
                .setProducerEpoch(owner.producerEpoch());
        try (Wire newer = node.connect()) {
            AddOffsetsToTxnRequestData begin = new AddOffsetsToTxnRequestData()
                    .setTransactionalId("tx")
                    .setProducerId(owner.producerId())
                    .setProducerEpoch(owner.producerEpoch())
                    .setGroupId("g");
            newer.call(AddOffsetsToTxnResponseData.class, ApiKeys.ADD_OFFSETS_TO_TXN, 3, begin);
            newer.call(EndTxnResponseData.class, ApiKeys.END_TXN, 4, end);
            assertThat(
                    newer.call(AddOffsetsToTxnResponseData.class, ApiKeys.ADD_OFFSETS_TO_TXN, 3, begin)
                            .errorCode(),
                    is((short) 0));
            assertThat(
                    wire.call(EndTxnResponseData.class, ApiKeys.END_TXN, 4, end).errorCode(),
                    is(Errors.NOT_COORDINATOR.code()));
            wire.trySend(Wire.frame(ApiKeys.END_TXN, 4, 9, end));
            assertThat(wire.closedByServer(), is(true));
            assertThat(
                    newer.call(EndTxnResponseData.class, ApiKeys.END_TXN, 4, end)
                            .errorCode(),
                    is((short) 0));
        }
    }

    private FindCoordinatorResponseData.Coordinator coordinator(FindCoordinatorRequestData request) throws IOException {
        return wire.call(FindCoordinatorResponseData.class, ApiKeys.FIND_COORDINATOR, 6, request)
                .coordinators()
                .getFirst();
    }

    @Test
    void describeConfigsTellsSourceSynonymsTypeAndDocumentation() throws IOException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setIncludeDocumentation(true)
                .setResources(List.of(
                        new DescribeConfigsResource()
                                .setResourceType((byte) 2)
                                .setResourceName("t")
                                .setConfigurationKeys(List.of("retention.ms", "cleanup.policy")),
                        new DescribeConfigsResource().setResourceType((byte) 4).setResourceName("55")));
        DescribeConfigsResponseData response =
                wire.call(DescribeConfigsResponseData.class, ApiKeys.DESCRIBE_CONFIGS, 4, request);
        var topic = response.results().getFirst();
        assertThat(topic.errorCode(), is(Errors.NONE.code()));
        assertThat(topic.configs(), hasSize(2));
        var retention = topic.configs().stream()
                .filter(config -> config.name().equals("retention.ms"))
                .findFirst()
                .orElseThrow();
        assertThat(retention.value(), is("1000"));
        assertThat("topic", retention.configSource(), is((byte) 1));
        assertThat("long", retention.configType(), is((byte) 5));
        assertThat(retention.synonyms().getFirst().source(), is((byte) 1));
        assertThat(topic.configs().getFirst().synonyms().getLast().source(), is((byte) 5));
        assertThat(retention.documentation().isEmpty(), is(false));
        assertThat(response.results().get(1).errorCode(), is(Errors.INVALID_REQUEST.code()));
    }

    @Test
    void partitionsAreDescribedPageByPageWithoutGapOrRepeat() throws IOException {
        node.cluster.add("a", 3, Map.of());
        node.cluster.add("z", 5, Map.of());
        List<String> seen = new ArrayList<>();
        DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData();
        request.setResponsePartitionLimit(2);
        DescribeTopicPartitionsResponseData.Cursor cursor;
        int pages = 0;
        do {
            var page =
                    wire.call(DescribeTopicPartitionsResponseData.class, ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, request);
            page.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> seen.add(topic.name() + partition.partitionIndex())));
            cursor = page.nextCursor();
            if (cursor != null) {
                request.setCursor(new DescribeTopicPartitionsRequestData.Cursor()
                        .setTopicName(cursor.topicName())
                        .setPartitionIndex(cursor.partitionIndex()));
            }
            pages++;
        } while (cursor != null && pages < 20);
        assertThat(seen, contains("a0", "a1", "a2", "t0", "t1", "z0", "z1", "z2", "z3", "z4"));
    }

    @Test
    void topicsAreDeletedByNameOrIdOnce() throws IOException {
        node.cluster.add("other", 1, Map.of());
        DeleteTopicsRequestData request = new DeleteTopicsRequestData()
                .setTimeoutMs(1000)
                .setTopics(List.of(
                        new DeleteTopicState().setName("t"),
                        new DeleteTopicState().setName("t"),
                        new DeleteTopicState().setTopicId(PlainData.id(node.cluster, "other")),
                        new DeleteTopicState().setTopicId(new Uuid(5, 5)),
                        new DeleteTopicState()));
        DeleteTopicsResponseData response =
                wire.call(DeleteTopicsResponseData.class, ApiKeys.DELETE_TOPICS, 6, request);
        List<String> outcomes = new ArrayList<>();
        response.responses().forEach(result -> outcomes.add(result.name() + " " + Errors.forCode(result.errorCode())));
        assertThat(
                outcomes, contains("null INVALID_REQUEST", "t INVALID_REQUEST", "other NONE", "null UNKNOWN_TOPIC_ID"));
    }
}
