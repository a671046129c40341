package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** Clients of each listener get the addresses that are registered for it, whatever they ask. */
final class SeveralListenersTest {
    private static final String OUTSIDE = "kafka-outside";

    @Test
    void everyAnswerNamesTheAddressOfTheListenerThatWasAsked() throws Exception {
        List<BindAddress> binds = List.of(
                new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0), new BindAddress(OUTSIDE, "127.0.0.1", 0));
        try (WholeKafkaNode node = new WholeKafkaNode(KafkaLimits.defaults(), binds)) {
            node.cluster.advertise(KafkaConfig.LISTENER, "inside.example.com", 1);
            node.cluster.advertise(OUTSIDE, "outside.example.com", 2);
            assertThat(
                    responses(node.listener.ports().getOrDefault(KafkaConfig.LISTENER, 0)),
                    is(of("inside.example.com")));
            assertThat(responses(node.listener.ports().getOrDefault(OUTSIDE, 0)), is(of("outside.example.com")));
        }
    }

    private static List<String> of(String host) {
        return List.of(host, host, host);
    }

    private static List<String> responses(int port) throws IOException {
        try (Wire wire = new Wire(port)) {
            var metadata = wire.call(MetadataResponseData.class, ApiKeys.METADATA, 13, new MetadataRequestData());
            var cluster = wire.call(
                    DescribeClusterResponseData.class, ApiKeys.DESCRIBE_CLUSTER, 2, new DescribeClusterRequestData());
            var coordinator = wire.call(
                    FindCoordinatorResponseData.class,
                    ApiKeys.FIND_COORDINATOR,
                    6,
                    new FindCoordinatorRequestData().setCoordinatorKeys(List.of("group")));
            return List.of(
                    metadata.brokers().iterator().next().host(),
                    cluster.brokers().iterator().next().host(),
                    coordinator.coordinators().getFirst().host());
        }
    }
}
