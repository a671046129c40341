package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Members over REST behind a balancer over three nodes, of which one is killed in the middle: the one that coordinates
 * the group. Nothing is lost, nothing that was committed comes again, and no node says that it does not know a member.
 */
@Tag("cluster")
class RestGroupFailoverIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 12_000;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();

    private static void produce(String kafka, int from, int to) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", kafka, "acks", "all", "linger.ms", 5);
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            NumberedRecords.await(IntStream.range(from, to)
                    .mapToObj(i -> producer.send(new ProducerRecord<>("work", i % PARTITIONS, null, new byte[10])))
                    .toList());
        }
    }

    @Test
    void membersGoOnAtOtherNodesWhenTheirCoordinatorIsKilled() throws Exception {

        cluster.createTopic("work", PARTITIONS, 3, Map.of());
        List<Rest> nodes = cluster.rest().stream()
                .map(uri -> new Rest(uri, Duration.ofSeconds(20)))
                .toList();
        Progress progress = new Progress();
        try (RestConsumer one = new RestConsumer(nodes, "workers", "one", "work", progress);
                RestConsumer two = new RestConsumer(nodes, "workers", "two", "work", progress)) {
            produce(cluster.bootstrap(), 0, RECORDS / 2);
            Await.until(DEADLINE, "both have partitions", () -> one.assigned() == 3 && two.assigned() == 3);
            cluster.awaitInSync("__consumer_offsets", 3);
            int coordinator = cluster.killCoordinator(List.of("workers"));
            long killed = System.nanoTime();
            produce(cluster.node(cluster.others(coordinator).getFirst()).kafka(), RECORDS / 2, RECORDS);
            Await.until(DEADLINE, progress::toString, () -> progress.records() == RECORDS);
            System.out.println("REST members over a kill of their coordinator: all read after "
                    + (System.nanoTime() - killed) / 1_000_000 + " ms, " + progress);
            cluster.start(coordinator);
        }
        assertThat(progress.lateRepeats(), empty());
        assertThat(progress.rejoined(), not(hasItem("unknown-member-id")));
        assertThat(progress.records(), is(RECORDS));
    }
}
