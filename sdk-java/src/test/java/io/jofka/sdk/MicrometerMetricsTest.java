package io.jofka.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.metrics.MicrometerMetrics;
import io.jofka.sdk.metrics.TaggedMeter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MicrometerMetricsTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final MicrometerMetrics metrics = new MicrometerMetrics(registry);

    @Test
    void countersAreKeptByTopic() {
        metrics.count(TaggedMeter.TOPIC_RECORDS_SENT, Map.of("topic", "a"), 2);
        metrics.count(TaggedMeter.TOPIC_RECORDS_SENT, Map.of("topic", "b"), 5);
        metrics.count(TaggedMeter.TOPIC_RECORDS_SENT, Map.of("topic", "a"), 1);
        assertThat(
                registry.counter("jofka.client.topic.records.sent", "topic", "a")
                        .count(),
                is(3.0));
    }

    @Test
    void theLagOfAPartitionFollowsItsNewOwner() {
        Map<String, String> tags = Map.of("group", "g", "topic", "t", "partition", "0");
        Runnable removeOld = metrics.gauge(TaggedMeter.GROUP_LAG, tags, () -> 1);
        Runnable removeNew = metrics.gauge(TaggedMeter.GROUP_LAG, tags, () -> 2);
        removeOld.run();
        assertThat(registry.get("jofka.client.group.lag").gauge().value(), is(2.0));
        removeNew.run();
        assertThat(registry.find("jofka.client.group.lag").gauges(), empty());
    }
}
