package io.jofka.node.kafka.handler;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.kafka.handler.BrokerEndpoints.Broker;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class BrokerEndpointsTest {
    private static final Endpoint INSIDE = new Endpoint("node", 9092);

    /** Node 1 has both listeners, node 2 only one, node 3 both but is fenced. */
    private record ThreeNodes() implements BareImage {
        @Override
        public long index() {
            return 1;
        }

        @Override
        public Collection<TopicImage> topics() {
            return List.of();
        }

        @Override
        public Collection<NodeImage> nodes() {
            Endpoint outside = new Endpoint("example.com", 19092);
            return List.of(
                    node(1, false, Map.of("kafka", INSIDE, "kafka-outside", outside)),
                    node(2, false, Map.of("kafka", INSIDE)),
                    node(3, true, Map.of("kafka", INSIDE, "kafka-outside", outside)));
        }

        private static NodeImage node(int id, boolean fenced, Map<String, Endpoint> endpoints) {
            return new NodeImage(id, new UUID(0, id), true, true, fenced, "", endpoints, List.of());
        }
    }

    private final BrokerEndpoints inside = new BrokerEndpoints(new ThreeNodes(), "kafka");
    private final BrokerEndpoints outside = new BrokerEndpoints(new ThreeNodes(), "kafka-outside");

    @Test
    void clientsGetTheAddressesOfTheirListener() {
        assertThat(inside.all(false).stream().map(Broker::host).toList(), contains("node", "node"));
        assertThat(outside.all(false), contains(new Broker(1, "example.com", 19092, null, false)));
        assertThat(outside.all(true).stream().map(Broker::id).toList(), contains(1, 3));
    }

    @Test
    void aLeaderWithoutTheListenerIsToldFromOneThatIsOffline() {
        assertThat(inside.leaderError(2), is(Errors.NONE));
        assertThat(outside.leaderError(1), is(Errors.NONE));
        assertThat(outside.leaderError(2), is(Errors.LISTENER_NOT_FOUND));
        assertThat(outside.leaderError(3), is(Errors.LEADER_NOT_AVAILABLE));
        assertThat(outside.leaderError(-1), is(Errors.LEADER_NOT_AVAILABLE));
        assertThat(outside.offline(List.of(1, 2, 3)), contains(2, 3));
    }
}
