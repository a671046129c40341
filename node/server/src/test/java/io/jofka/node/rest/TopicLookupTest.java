package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopicLookupTest {
    private record Image(long index, Collection<TopicImage> topics, Collection<NodeImage> nodes) implements BareImage {
        @Override
        public Map<String, String> nodeConfigs(String nodeId) {
            return Map.of();
        }
    }

    /** Catching up brings the newest image, if there is a controller to ask. */
    private static final class Coming implements MetadataImages {
        private ClusterImage current = image(1);
        private final ClusterImage newest;
        private final boolean controller;

        Coming(boolean controller, String... topics) {
            this.controller = controller;
            this.newest = image(2, topics);
        }

        private static ClusterImage image(long index, String... topics) {
            List<TopicImage> all = Stream.of(topics)
                    .map(name -> new TopicImage(name, new UUID(1, 1), false, List.of(), Map.of(), 0, 0))
                    .toList();
            return new Image(index, all, List.of());
        }

        @Override
        public ClusterImage current() {
            return current;
        }

        @Override
        public boolean await(long index, int timeoutMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean catchUp(int timeoutMs) {
            current = controller ? newest : current;
            return controller;
        }

        @Override
        public void onChange(Listener listener) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void topicThatAnotherNodeHasJustCreatedIsFound() {
        assertThat(
                TopicLookup.find(new Coming(true, "other", "orders"), "orders").name(), equalTo("orders"));
    }

    @Test
    void topicThatTheControllerDoesNotKnowDoesNotExist() {
        assertThat(fault(new Coming(true, "other")), is(Fault.UNKNOWN_TOPIC_OR_PARTITION));
    }

    @Test
    void withoutAControllerNobodyCanSayThatATopicDoesNotExist() {
        assertThat(fault(new Coming(false, "orders")), is(Fault.METADATA_BEHIND));
    }

    private static Fault fault(MetadataImages images) {
        return assertThrows(ProblemException.class, () -> TopicLookup.find(images, "orders"))
                .problem()
                .fault();
    }
}
