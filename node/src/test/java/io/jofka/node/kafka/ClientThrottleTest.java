package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.records.kafka.PlainData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What Kafka clients see of their quotas. */
final class ClientThrottleTest {
    private static final int PRODUCE_VERSION = 9;
    private static final int FETCH_VERSION = 12;

    private WholeKafkaNode node;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode();
        node.clock.stop();
        node.cluster.add("t", 1, Map.of());
        wire = node.connect();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    private void limit(QuotaKey key, double rate) {
        QuotaEntity entity = key.isIpQuota()
                ? QuotaEntity.ofAddress(Match.named("127.0.0.1"))
                : QuotaEntity.ofClient(Match.IGNORED, Match.named("wire"));
        var _ = node.cluster.access.alterQuotas(
                List.of(new QuotaChange(entity, new TreeMap<>(Map.of(key, OptionalDouble.of(rate))))), false, 1);
    }

    /** The connection must not be read for that time. */
    private void expectPause(int throttleMs) throws IOException {
        assertThat(throttleMs, allOf(greaterThan(100), lessThan(2_000)));
        long sinceNanos = node.clock.nanos();
        node.clock.stopAfter(Duration.ofMillis(throttleMs));
        wire.call(ApiKeys.API_VERSIONS, 3, new ApiVersionsRequestData());
        long tookMs = TimeUnit.NANOSECONDS.toMillis(node.clock.nanos() - sinceNanos);
        assertThat(tookMs, greaterThanOrEqualTo(throttleMs - 1L));
    }

    private ProduceResponseData produce(int bytes) throws IOException {
        return wire.call(
                ProduceResponseData.class,
                ApiKeys.PRODUCE,
                PRODUCE_VERSION,
                PlainData.produce(node.cluster, "t", 0, -1, PlainData.bytes(bytes)));
    }

    @Test
    void aProducerOverItsQuotaIsToldToWaitAndNotReadMeanwhile() throws IOException {
        limit(QuotaKey.PRODUCER_BYTE_RATE, 10_000);
        assertThat(produce(50_000).throttleTimeMs(), is(0));
        expectPause(produce(53_000).throttleTimeMs());
    }

    @Test
    void aConsumerIsThrottledByTheBytesOfItsResponse() throws IOException {
        produce(51_500);
        limit(QuotaKey.CONSUMER_BYTE_RATE, 10_000);
        assertThat(fetch(), is(0));
        expectPause(fetch());
    }

    private int fetch() throws IOException {
        return wire.call(
                        FetchResponseData.class,
                        ApiKeys.FETCH,
                        FETCH_VERSION,
                        PlainData.fetch(node.cluster, "t", 0, 0, 0))
                .throttleTimeMs();
    }

    @Test
    void requestsThatTakeLongAreThrottled() throws IOException {
        node.clock.resume();
        limit(QuotaKey.REQUEST_PERCENTAGE, 0.01);
        int throttleMs = 0;
        while (throttleMs == 0) {
            throttleMs = wire.call(MetadataResponseData.class, ApiKeys.METADATA, 12, new MetadataRequestData())
                    .throttleTimeMs();
        }
        assertThat(
                node.registry
                        .get("jofka.quota.throttle.time")
                        .tag("quota", "request_percentage")
                        .functionTimer()
                        .count(),
                is(1.0));
    }

    private CreateTopicsResponseData create(int version, String name, int partitions) throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(1_000);
        request.topics()
                .add(new CreatableTopic()
                        .setName(name)
                        .setNumPartitions(partitions)
                        .setReplicationFactor((short) 1));
        return wire.call(CreateTopicsResponseData.class, ApiKeys.CREATE_TOPICS, version, request);
    }

    @Test
    void topicsAreNotCreatedWhileTooManyPartitionsWere() throws IOException {
        limit(QuotaKey.CONTROLLER_MUTATION_RATE, 10);
        assertThat(create(7, "many", 105).topics().find("many").errorCode(), is(Errors.NONE.code()));

        CreateTopicsResponseData rejected = create(7, "more", 1);
        assertThat(rejected.topics().find("more").errorCode(), is(Errors.THROTTLING_QUOTA_EXCEEDED.code()));
        expectPause(rejected.throttleTimeMs());

        assertThat("after the wait", create(7, "more", 5).topics().find("more").errorCode(), is(Errors.NONE.code()));
        CreateTopicsResponseData slowed = create(5, "old", 1);
        assertThat(
                "old clients do not know the error", slowed.topics().find("old").errorCode(), is(Errors.NONE.code()));
        assertThat(slowed.throttleTimeMs(), greaterThan(0));
    }

    @Test
    void topicsThatAreCreatedOnDemandCountToo() throws IOException {
        limit(QuotaKey.CONTROLLER_MUTATION_RATE, 1);
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(true);
        for (int i = 0; i < 15; i++) {
            request.topics().add(new MetadataRequestTopic().setName("demanded-" + i));
        }
        wire.call(MetadataResponseData.class, ApiKeys.METADATA, 12, request);
        assertThat(create(7, "more", 1).topics().find("more").errorCode(), is(Errors.THROTTLING_QUOTA_EXCEEDED.code()));
    }

    @Test
    void anAddressCannotOpenConnectionsFasterThanItsQuota() throws IOException {
        wire.call(ApiKeys.API_VERSIONS, 3, new ApiVersionsRequestData());
        limit(QuotaKey.CONNECTION_CREATION_RATE, 0.1);
        for (int i = 0; i < 2; i++) {
            try (Wire admitted = node.connect()) {
                admitted.call(ApiKeys.API_VERSIONS, 3, new ApiVersionsRequestData());
            }
        }
        try (Wire rejected = node.connect()) {
            assertThat(rejected.closedByServer(), is(true));
        }
        assertThat(node.counter("jofka.kafka.connections.refused"), is(1.0));
    }
}
