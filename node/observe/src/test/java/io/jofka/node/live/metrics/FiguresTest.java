package io.jofka.node.live.metrics;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.GroupFigures;
import io.jofka.api.model.LagSample;
import io.jofka.api.model.TopicFigures;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.live.QuietNode;
import io.jofka.node.live.proto.NodeStats;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.sim.SimulatedClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes 1 and 2 lead a partition of each topic and measure what they have; a reader puts it together. */
class FiguresTest {
    private static final TopicImage ORDERS = topic("orders", 1);
    private static final TopicImage OFFSETS = topic(CoordinatorConfig.TOPIC, 2);
    private static final TopicPartition FIRST = new TopicPartition(ORDERS.id(), 0);
    private static final TopicPartition SECOND = new TopicPartition(ORDERS.id(), 1);

    private final SimulatedClock clock = new SimulatedClock();
    private final QuietNode one = new QuietNode(List.of(ORDERS, OFFSETS), 1, 2);
    private final QuietNode two = new QuietNode(List.of(ORDERS, OFFSETS), 1, 2);
    private final Map<Integer, TopicMeter> meters =
            Map.of(1, new TopicMeter(1, one, clock), 2, new TopicMeter(2, two, clock));
    private final ClusterStats stats = new ClusterStats(clock);

    private static TopicImage topic(String name, int id) {
        List<PartitionImage> partitions = List.of(
                new PartitionImage(0, List.of(1, 2), List.of(1, 2), List.of(), 1, 0, 0),
                new PartitionImage(1, List.of(1, 2), List.of(1, 2), List.of(), 2, 0, 0));
        return new TopicImage(name, new UUID(1, id), false, partitions, Map.of(), 0, 0);
    }

    /** Both nodes know the ends of both partitions, as leaders tell them. */
    private void ends(long first, long second) {
        for (QuietNode node : List.of(one, two)) {
            node.ends.put(FIRST, first);
            node.ends.put(SECOND, second);
        }
    }

    private void measure(int id, QuietNode node) throws InterruptedException {
        NodeStats.Builder measured = NodeStats.newBuilder()
                .addAllTopics(
                        meters.getOrDefault(id, new TopicMeter(id, node, clock)).measure(node.current()));
        new LagMeter(id, node, node, _ -> false).measure(node.current(), measured);
        stats.update(id, measured.build());
    }

    private TopicFigures measured() throws InterruptedException {
        measure(1, one);
        measure(2, two);
        return stats.topic(one.current(), ORDERS);
    }

    @Test
    void sizesAndRatesAreOfAllLeadersTogetherAndElseNotKnown() throws InterruptedException {
        ends(100, 10);
        assertThat("no rate yet", measured(), is(new TopicFigures(2_048L, null, 0, null, null, 110L)));
        clock.advanceMs(4_000);
        ends(140, 11);
        assertThat(measured(), is(new TopicFigures(2_048L, 10.3, 0, null, null, 151L)));
        TopicFigures nothing = new TopicFigures(null, null, null, null, null, null);
        QuietNode alone = new QuietNode(List.of(ORDERS, OFFSETS), 1);
        assertThat("node 2 does not belong to it any more", stats.topic(alone.current(), ORDERS), is(nothing));
        clock.advanceMs(24_000);
        measure(1, one);
        assertThat(stats.topic(one.current(), ORDERS).sizeBytes(), is(2_048L));
        clock.advanceMs(1_000);
        assertThat("node 2 is silent", stats.topic(one.current(), ORDERS), is(nothing));
        one.ends.remove(FIRST);
        assertThat("a log is not open", measured().sizeBytes() == null, is(true));
    }

    @Test
    void aTopicTellsTheGroupThatIsFurthestBehind() throws InterruptedException {
        ends(100, 50);
        one.committed.put("near", Map.of(FIRST, 99L, SECOND, 50L));
        one.committed.put("elsewhere", Map.of(new TopicPartition(new UUID(9, 9), 0), 1L));
        two.committed.put("far", Map.of(FIRST, 60L, SECOND, 45L));
        assertThat(measured(), is(new TopicFigures(2_048L, null, 2, 45L, "far", 150L)));
        two.ends.remove(FIRST);
        TopicFigures unclear = measured();
        assertThat(unclear.groups(), is(2));
        assertThat("of one group it is not known", unclear.lagRecords() == null, is(true));
        stats.recordLags(one.current());
        assertThat(stats.lags("far"), is(empty()));
        assertThat(stats.group("near"), is(new GroupFigures(1L, null, null)));
    }

    @Test
    void theLargestLagsAreKeptForScrapes() throws InterruptedException {
        ends(100, 50);
        one.committed.put("near", Map.of(FIRST, 99L, SECOND, 50L));
        one.committed.put("far", Map.of(FIRST, 60L, SECOND, 45L));
        LagMeter meter = new LagMeter(1, one, one, _ -> false);
        meter.measure(one.current(), NodeStats.newBuilder());
        assertThat(meter.largest(), contains(new TopicLag("far", "orders", 45), new TopicLag("near", "orders", 1)));
        meter.measure(new QuietNode(List.of(ORDERS), 1).current(), NodeStats.newBuilder());
        assertThat("other nodes coordinate the groups now", meter.largest(), is(empty()));
    }

    @Test
    void theLagOfTheLastMinutesIsKeptAndNoMore() {
        LagHistories histories = new LagHistories();
        for (int i = 0; i < LagHistories.MAX_SAMPLES + 30; i++) {
            histories.add(i, i % 2 == 0 ? Map.of("steady", (long) i) : Map.of("steady", (long) i, "odd", 7L));
        }
        List<LagSample> steady = histories.of("steady");
        assertThat(steady, hasSize(LagHistories.MAX_SAMPLES));
        assertThat(steady.getFirst().lagRecords(), is(30L));
        assertThat(steady.getLast().at().toEpochMilli(), is(LagHistories.MAX_SAMPLES + 29L));
        assertThat(histories.of("odd"), hasSize(LagHistories.MAX_SAMPLES / 2));
        assertThat(histories.before("steady", 12).orElse(-1), is(LagHistories.MAX_SAMPLES + 17L));
        IntStream.range(0, LagHistories.MAX_SAMPLES).forEach(i -> histories.add(1_000 + i, Map.of("steady", 0L)));
        assertThat("a group that is gone", histories.of("odd"), is(empty()));
        Map<String, Long> many = new HashMap<>();
        IntStream.range(0, LagHistories.MAX_GROUPS + 10).forEach(i -> many.put("g" + i, 1L));
        histories.add(5_000, many);
        long kept = many.keySet().stream()
                .filter(group -> !histories.of(group).isEmpty())
                .count();
        assertThat(kept, is(LagHistories.MAX_GROUPS - 1L));
        assertThat(
                histories.of("steady").stream()
                        .map(LagSample::lagRecords)
                        .distinct()
                        .toList(),
                contains(0L));
    }
}
