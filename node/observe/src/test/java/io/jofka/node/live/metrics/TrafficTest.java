package io.jofka.node.live.metrics;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.live.QuietNode;
import io.jofka.node.live.proto.RecordFlow;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TrafficTest {
    private final TrafficMeter meter = new TrafficMeter();

    private static TopicImage topic(int number, boolean internal, Integer... leaders) {
        List<PartitionImage> partitions = new ArrayList<>();
        for (int leader : leaders) {
            partitions.add(
                    new PartitionImage(partitions.size(), List.of(1, 2), List.of(1, 2), List.of(), leader, 0, 0));
        }
        return new TopicImage("t" + number, new UUID(7, number), internal, partitions, Map.of(), 0, 0);
    }

    private static TopicPartition partition(int topic, int partition) {
        return new TopicPartition(new UUID(7, topic), partition);
    }

    private List<RecordFlow> take(TopicImage... topics) {
        return FlowAggregator.of(1, new QuietNode(List.of(topics), 1, 2).current(), meter.take(), meter.takeLeftOut());
    }

    @Test
    void partitionsOfATopicAreOneArrowToEachLeader() {
        meter.countRoutes(true);
        meter.produced(partition(0, 0), 5, 500);
        meter.produced(partition(0, 1), 3, 300);
        meter.produced(partition(0, 2), 2, 200);
        meter.produced(partition(1, 0), 9, 900);
        List<RecordFlow> flows = take(topic(0, false, 1, 2, 2), topic(1, true, 1));
        assertThat(flows, hasSize(2));
        assertThat(flows.getFirst().getRecords(), is(5L));
        assertThat(flows.stream().map(RecordFlow::getPeer).sorted().toList(), is(List.of(-1, 2)));
        assertThat(take(topic(0, false, 1, 2, 2)), is(empty()));
    }

    @Test
    void sumsAreAlwaysCountedAndWaysOnlyWhileSomebodyWatches() {
        meter.fetched(partition(0, 0), "client", "", 5, 500);
        assertThat(meter.fetchedRecords.sum(), is(5L));
        assertThat(meter.take(), is(empty()));
    }

    @Test
    void whatHasNoPlaceIsToldAsLeftOut() {
        meter.countRoutes(true);
        for (int client = 0; client < 6_000; client++) {
            meter.fetched(partition(0, 0), "client-" + client, "", 1, 100);
        }
        List<RecordFlow> flows = take(topic(0, false, 1));
        assertThat(flows, hasSize(FlowAggregator.MAX_EDGES + 1));
        assertThat(flows.getLast().getKind(), is(FlowAggregator.LEFT_OUT));
        assertThat(flows.stream().mapToLong(RecordFlow::getRecords).sum(), is(6_000L));
    }
}
