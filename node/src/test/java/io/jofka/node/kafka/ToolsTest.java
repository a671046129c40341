package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.broker.ReplicaDescriptions.ProducerEntry;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.ConfigOp.Kind;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.records.kafka.PlainData;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What user interfaces, Terraform, MirrorMaker and Kafka's own tools ask, and take for granted. */
final class ToolsTest {
    private WholeKafkaNode node;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode();
        node.cluster.add("bills", 3, Map.of("retention.ms", "70000", "segment.ms", "90000", "gone.key", "1"));
        wire = node.connect();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    @Test
    void theOlderWayToAlterSetsWhatIsNamedAndDeletesTheRest() throws IOException {
        AlterConfigsResource topic =
                new AlterConfigsResource().setResourceType((byte) 2).setResourceName("bills");
        topic.configs().add(new AlterableConfig().setName("retention.ms").setValue("80000"));
        topic.configs().add(new AlterableConfig().setName("flush.ms").setValue("3"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(topic);
        AlterConfigsResponseData response =
                wire.call(AlterConfigsResponseData.class, ApiKeys.ALTER_CONFIGS, 2, request);
        assertThat(response.responses().getFirst().errorCode(), is(Errors.NONE.code()));
        assertThat(
                node.admin.altered.getFirst().ops(),
                containsInAnyOrder(
                        new ConfigOp(Kind.SET, "retention.ms", "80000"),
                        new ConfigOp(Kind.SET, "flush.ms", "3"),
                        new ConfigOp(Kind.DELETE, "segment.ms", ""),
                        new ConfigOp(Kind.DELETE, "gone.key", "")));
    }

    @Test
    void theVersionOfTheClusterIsToldAsKafkaTellsIt() throws IOException {
        ApiVersionsResponseData response = wire.call(
                ApiVersionsResponseData.class, ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
        assertThat(response.finalizedFeatures().find("metadata.version").maxVersionLevel(), is((short) 33));
        assertThat(response.finalizedFeatures().find("group.version").maxVersionLevel(), is((short) 1));
        assertThat(response.finalizedFeatures().find("transaction.version").maxVersionLevel(), is((short) 2));
        assertThat(response.finalizedFeatures().find("streams.version").maxVersionLevel(), is((short) 1));
        assertThat(response.finalizedFeatures().find("share.version").maxVersionLevel(), is((short) 2));
        assertThat(response.supportedFeatures(), hasSize(5));
    }

    @Test
    void topicsAreNotMadeWhereTheOperatorForbidsIt() throws IOException {
        MetadataRequestData request = new MetadataRequestData()
                .setAllowAutoTopicCreation(true)
                .setTopics(List.of(new MetadataRequestTopic().setName("typo")));
        node.cluster.configure("", Map.of("auto.create.topics.enable", "FALSE"));
        assertThat(
                wire.call(MetadataResponseData.class, ApiKeys.METADATA, 9, request)
                        .topics()
                        .find("typo")
                        .errorCode(),
                is(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
        assertThat(node.cluster.current().topic("typo").isPresent(), is(false));
        node.cluster.configure("", Map.of());
        wire.call(MetadataResponseData.class, ApiKeys.METADATA, 9, request);
        assertThat(
                wire.call(MetadataResponseData.class, ApiKeys.METADATA, 9, request)
                        .topics()
                        .find("typo")
                        .errorCode(),
                is(Errors.NONE.code()));
    }

    @Test
    void theDefaultOfAllNodesIsWhatWasSetForThem() throws IOException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType((byte) 4)
                        .setResourceName("")
                        .setConfigurationKeys(null)));
        assertThat(defaults(request), empty());
        node.cluster.configure("", Map.of("log.retention.ms", "4711"));
        assertThat(defaults(request), contains("log.retention.ms=4711"));
    }

    private List<String> defaults(DescribeConfigsRequestData request) throws IOException {
        return wire
                .call(DescribeConfigsResponseData.class, ApiKeys.DESCRIBE_CONFIGS, 4, request)
                .results()
                .getFirst()
                .configs()
                .stream()
                .map((DescribeConfigsResourceResult config) -> config.name() + "=" + config.value())
                .toList();
    }

    /** A consumer of a topic that was deleted beside others must not make the node and itself busy. */
    @Test
    void aFetchWithAnUnknownTopicWaitsForTheOthers() throws IOException {
        var request = PlainData.fetch(node.cluster, "bills", 2, 0, 60_000);
        request.setTopics(List.of(
                request.topics().getFirst(),
                PlainData.fetch(node.cluster, "deleted", 0, 0, 0).topics().getFirst()));
        wire.send(ApiKeys.FETCH, 13, 8, request);
        TestNode.await("the fetch waits", () -> node.log.waitingFetches.get() == 1);
        try (Wire producer = node.connect()) {
            producer.call(
                    ApiKeys.PRODUCE, 9, PlainData.produce(node.cluster, "bills", 2, 1, PlainData.records("news")));
        }
        FetchResponseData response = wire.receive(FetchResponseData.class, ApiKeys.FETCH, 13, 8);
        assertThat(
                response.responses().stream()
                        .map(topic ->
                                Errors.forCode(topic.partitions().getFirst().errorCode()))
                        .toList(),
                contains(Errors.NONE, Errors.UNKNOWN_TOPIC_ID));
    }

    /** kafka-replica-verification calls itself replica -2, in a field of its own since version 15. */
    @Test
    void whoComparesReplicasReadsTheOneThatItAsks() throws IOException {
        wire.call(FetchResponseData.class, ApiKeys.FETCH, 13, PlainData.fetch(node.cluster, "bills", 2, 0, 0));
        assertThat(node.log.fetchesOfReplicas.get(), is(0));
        var old = PlainData.fetch(node.cluster, "bills", 2, 0, 0).setReplicaId(-2);
        wire.call(FetchResponseData.class, ApiKeys.FETCH, 13, old);
        var request = PlainData.fetch(node.cluster, "bills", 2, 0, 0);
        request.replicaState().setReplicaId(-2);
        wire.call(FetchResponseData.class, ApiKeys.FETCH, 17, request);
        assertThat(node.log.fetchesOfReplicas.get(), is(2));
    }

    @Test
    void producersOfAPartitionAreShown() throws IOException {
        node.admin.producers.add(new ProducerEntry(1234, (short) 5, 67, 89_000, -1, -1));
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics()
                .add(new DescribeProducersRequestData.TopicRequest()
                        .setName("bills")
                        .setPartitionIndexes(List.of(2, 3)));
        var partitions = wire.call(DescribeProducersResponseData.class, ApiKeys.DESCRIBE_PRODUCERS, 0, request)
                .topics()
                .getFirst()
                .partitions();
        var producer = partitions.getFirst().activeProducers().getFirst();
        assertThat(List.of(producer.producerId(), (long) producer.lastSequence()), contains(1234L, 67L));
        assertThat(partitions.getLast().errorCode(), is(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    /** kafka-transactions find-hanging asks a node for all partitions of which it has a replica. */
    @Test
    void producersAreShownByEveryReplicaAndByNoOtherNode() throws IOException {
        node.admin.producers.add(new ProducerEntry(1234, (short) 5, 67, 89_000, -1, -1));
        node.cluster.replace("bills", led(0, FakeCluster.NODE, 2));
        node.cluster.replace("bills", led(1, 3, 2));
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics()
                .add(new DescribeProducersRequestData.TopicRequest()
                        .setName("bills")
                        .setPartitionIndexes(List.of(0, 1)));
        assertThat(
                wire
                        .call(DescribeProducersResponseData.class, ApiKeys.DESCRIBE_PRODUCERS, 0, request)
                        .topics()
                        .getFirst()
                        .partitions()
                        .stream()
                        .map(one -> Errors.forCode(one.errorCode()) + " "
                                + one.activeProducers().size())
                        .toList(),
                contains("NONE 1", "NOT_LEADER_OR_FOLLOWER 0"));
    }

    private static PartitionImage led(int partition, int follower, int leader) {
        List<Integer> replicas = List.of(leader, follower);
        return new PartitionImage(partition, replicas, replicas, List.of(), leader, 0, 0);
    }

    @Test
    void whatHasAConfigurationIsListed() throws IOException {
        node.cluster.configure("group:slow", Map.of("consumer.heartbeat.interval.ms", "5000"));
        node.cluster.configure("client-metrics:all", Map.of("metrics", "org.apache.kafka."));
        ListConfigResourcesResponseData response = wire.call(
                ListConfigResourcesResponseData.class,
                ApiKeys.LIST_CONFIG_RESOURCES,
                1,
                new ListConfigResourcesRequestData());
        assertThat(
                response.configResources().stream()
                        .map(one -> one.resourceType() + " " + one.resourceName())
                        .toList(),
                contains("2 bills", "4 " + FakeCluster.NODE, "8 " + FakeCluster.NODE, "16 all", "32 slow"));
    }

    @Test
    void requestsOfAdministratorsMayGrowWithTheHeap() {
        assertThat(KafkaLimits.controlFrameBytes(256L << 20), is(4 << 20));
        assertThat(KafkaLimits.controlFrameBytes(1L << 30), is(16 << 20));
        assertThat(KafkaLimits.controlFrameBytes(1L << 40), is(100 << 20));
    }
}
