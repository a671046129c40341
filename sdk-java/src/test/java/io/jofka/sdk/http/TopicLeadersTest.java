package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TopicLeadersTest {
    private record GrowingTopic(AtomicInteger partitions) implements Transport {
        @Override
        public HttpResponse exchange(URI node, HttpRequest request) {
            String items = String.join(
                    ",",
                    Collections.nCopies(
                            request.path().contains("/partitions") ? partitions.get() : 0,
                            "{\"partition\":0,\"leaderEpoch\":0,\"partitionEpoch\":0}"));
            return new HttpResponse(
                    200, name -> Optional.empty(), ("{\"items\":[" + items + "]}").getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a lookup opens no stream");
        }

        @Override
        public void close() {}
    }

    @Test
    void theFirstRecordAfterAPauseKnowsOfAddedPartitions() {
        AtomicInteger partitions = new AtomicInteger(1);
        AtomicLong nanos = new AtomicLong();
        try (Nodes nodes =
                new Nodes(new GrowingTopic(partitions), List.of(URI.create("http://n")), Duration.ofMinutes(1))) {
            TopicLeaders topics = new TopicLeaders(nodes, nanos::get);
            assertThat(topics.recent("t").partitions(), is(1));

            partitions.set(8);
            nanos.set(Duration.ofSeconds(21).toNanos());

            assertThat(topics.recent("t").partitions(), is(8));
        }
    }
}
