package io.jofka.node.records.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.node.kafka.TestNode;
import io.jofka.node.kafka.Wire;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Consumers of many partitions name, and are told, what has changed (KIP-227). */
final class FetchSessionsTest {
    private static final List<Integer> ALL = IntStream.range(0, 30).boxed().toList();

    private TestNode node;
    private Wire wire;
    private int version = 13;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode().with(it -> it.extensions.kafkaApis(RecordApis.of(it.platform)));
        node.cluster.add("t", ALL.size(), Map.of());
        wire = node.connect();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    private FetchRequestData request(int session, int epoch, List<Integer> partitions, long offset) {
        FetchTopic topic = new FetchTopic().setTopic("t").setTopicId(PlainData.id(node.cluster, "t"));
        partitions.forEach(partition -> topic.partitions()
                .add(new FetchPartition()
                        .setPartition(partition)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(1 << 20)));
        return new FetchRequestData()
                .setMaxBytes(1 << 20)
                .setSessionId(session)
                .setSessionEpoch(epoch)
                .setTopics(partitions.isEmpty() ? List.of() : List.of(topic));
    }

    private FetchResponseData fetch(FetchRequestData request) throws IOException {
        return wire.call(FetchResponseData.class, ApiKeys.FETCH, version, request);
    }

    private static List<Integer> told(FetchResponseData response) {
        assertThat(Errors.forCode(response.errorCode()), is(Errors.NONE));
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(FetchResponseData.PartitionData::partitionIndex)
                .toList();
    }

    private int open(List<Integer> partitions) throws IOException {
        FetchResponseData response = fetch(request(0, 0, partitions, 0));
        assertThat("the first answer has all", told(response), is(partitions));
        return response.sessionId();
    }

    private void produce(int partition) throws IOException {
        wire.call(
                ProduceResponseData.class,
                ApiKeys.PRODUCE,
                13,
                PlainData.produce(node.cluster, "t", partition, 1, PlainData.records("one")));
    }

    @Test
    void onlyWhatHasChangedIsNamedAndTold() throws IOException {
        int session = open(ALL);
        assertThat(session, is(greaterThan(0)));
        assertThat(told(fetch(request(session, 1, List.of(), 0))), is(List.of()));
        produce(7);
        assertThat(told(fetch(request(session, 2, List.of(), 0))), is(List.of(7)));
        assertThat(
                "records are told until the consumer has moved on",
                told(fetch(request(session, 3, List.of(), 0))),
                is(List.of(7)));
        assertThat(told(fetch(request(session, 4, List.of(7), 1))), is(List.of()));
        TestNode.await("every slice is closed", () -> node.log.openSlices.get() == 0);
    }

    @Test
    void aPartitionWithAFaultIsToldUntilItIsOverAndOnceMoreThen() throws IOException {
        int session = open(ALL);
        assertThat(told(fetch(request(session, 1, List.of(3), 99))), is(List.of(3)));
        assertThat(told(fetch(request(session, 2, List.of(), 0))), is(List.of(3)));
        assertThat(told(fetch(request(session, 3, List.of(3), 0))), is(List.of(3)));
        assertThat(told(fetch(request(session, 4, List.of(), 0))), is(List.of()));
    }

    @Test
    void forgottenPartitionsAreNotFetched() throws IOException {
        int session = open(ALL);
        produce(7);
        FetchRequestData request = request(session, 1, List.of(), 0);
        request.setForgottenTopicsData(List.of(new ForgottenTopic()
                .setTopic("t")
                .setTopicId(PlainData.id(node.cluster, "t"))
                .setPartitions(List.of(7))));
        assertThat(told(fetch(request)), is(List.of()));
        assertThat(told(fetch(request(session, 2, List.of(7), 0))), is(List.of(7)));
    }

    @Test
    void whoHadRecordsComesLastNextTime() throws IOException {
        int session = open(ALL);
        produce(2);
        fetch(request(session, 1, List.of(), 0));
        produce(9);
        assertThat(told(fetch(request(session, 2, List.of(), 0))), is(List.of(9, 2)));
    }

    @Test
    void aRequestOutOfOrderOrOfAnotherSessionIsRefused() throws IOException {
        int session = open(ALL);
        assertThat(fetch(request(session, 5, List.of(), 0)).errorCode(), is(Errors.INVALID_FETCH_SESSION_EPOCH.code()));
        assertThat(
                fetch(request(session == 1 ? 2 : 1, 1, List.of(), 0)).errorCode(),
                is(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
        version = 12;
        assertThat(
                fetch(request(session, 1, List.of(), 0)).errorCode(), is(Errors.FETCH_SESSION_TOPIC_ID_ERROR.code()));
        version = 13;
        assertThat("a consumer begins anew", told(fetch(request(session, 0, ALL, 0))), is(ALL));
        assertThat(fetch(request(session, 1, List.of(), 0)).errorCode(), is(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
    }

    @Test
    void fewPartitionsAndConsumersThatWantNoneHaveNoSession() throws IOException {
        assertThat(open(List.of(1, 2, 3)), is(0));
        assertThat(fetch(request(0, -1, ALL, 0)).sessionId(), is(0));
        version = 12;
        assertThat(open(ALL), is(greaterThan(0)));
    }
}
