package io.jofka.node.live;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import io.jofka.node.common.Network;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.live.feed.Feed;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.sim.AdvancingClock;
import io.jofka.node.sim.LocalNet;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three nodes that watch each other. */
class ClusterMonitorTest {
    private static final TopicImage ORDERS = new TopicImage(
            "orders",
            new UUID(1, 1),
            false,
            List.of(new PartitionImage(0, List.of(2, 3), List.of(2), List.of(), 2, 0, 0)),
            Map.of(),
            0,
            0);

    private final AdvancingClock clock = new AdvancingClock();
    private final LocalNet net = new LocalNet();
    private final List<LivePlane> nodes = List.of(node(1), node(2), node(3));

    private LivePlane node(int id) {
        LivePlane live = new LivePlane(id, clock, LiveConfig.defaults());
        Network port = net.of(id);
        live.serve(port);
        QuietNode node = new QuietNode(List.of(ORDERS), 1, 2, 3);
        node.ends.put(new TopicPartition(ORDERS.id(), 0), 7L);
        live.start(node, node, node, node, () -> 5, port, _ -> false);
        return live;
    }

    @AfterEach
    void close() {
        clock.resume();
        nodes.forEach(LivePlane::close);
    }

    private static Optional<Long> size(LivePlane reader) {
        QuietNode image = new QuietNode(List.of(ORDERS), 1, 2, 3);
        return Optional.ofNullable(
                reader.clusterMetrics().topic(image.current(), ORDERS).sizeBytes());
    }

    private static String all(Feed feed) {
        StringBuilder text = new StringBuilder();
        feed.read(0, 10_000, _ -> true)
                .items()
                .forEach(item -> text.append(new String(item.value().json(), StandardCharsets.UTF_8))
                        .append('\n'));
        return text.toString();
    }

    private static String newest(Feed feed) {
        String[] lines = all(feed).split("\n", -1);
        return lines.length < 2 ? "" : lines[lines.length - 2];
    }

    /** The first sample with the loads of all nodes; a later one may lack a node that was slow. */
    private static Optional<String> sampleOfAll(LivePlane reader) {
        return all(reader.metricFeed())
                .lines()
                .filter(sample -> sample.split("\"load\"", -1).length == 4)
                .findFirst();
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(what, System.nanoTime() - deadline, lessThan(0L));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Test
    void everyNodeTellsWhatHappensAnywhereAndWhoIsGone() {
        LivePlane one = nodes.getFirst();
        LivePlane two = nodes.get(1);
        await(
                "node 1 hears how large the partition of node 2 is",
                () -> size(one).equals(Optional.of(1_024L)));
        await("all answer", () -> sampleOfAll(one).isPresent());
        assertThat(sampleOfAll(one).orElseThrow(), containsString("\"underReplicated\":1"));
        assertThat(sampleOfAll(one).orElseThrow(), containsString("\"clients\":15"));

        two.events().local().publish("topic.created", "every node finds this in the metadata", Map.of());
        two.events().publish("disk.full", "only node 2 knows this", Map.of("free", 7));
        await("the event comes", () -> all(one.eventFeed()).contains("only node 2 knows this"));
        assertThat(all(one.eventFeed()), containsString("\"node\":2,\"details\":{\"free\":7}"));
        assertThat(all(one.eventFeed()), not(containsString("every node finds")));

        one.flowFeed().read(0, 1, _ -> true);
        await("node 2 counts", () -> {
            two.traffic().replicated(new TopicPartition(ORDERS.id(), 0), 3, 10, 1_000);
            return all(one.flowFeed()).contains("\"kind\":\"replicate\",\"node\":2,\"peer\":3,\"topic\":\"orders\"");
        });

        net.down(2);
        clock.stopAfter(Duration.ofMillis(1_900));
        await(
                "node 1 misses node 2 within two seconds",
                () -> newest(one.metricFeed()).contains("\"node\":2,\"answers\":false"));

        assertThat(all(one.eventFeed()), containsString("Node 2 stopped responding"));
    }
}
