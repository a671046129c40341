package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Running jobs keep their locks and delivery counts when their coordinator or leader fails. */
class QueueFailoverIT {
    private static final String NAME = "jobs";

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.crashable("queues");

    private final TestCluster cluster = SHARED.get();

    @BeforeAll
    static void assumeCrashes() {
        assumeTrue(NativeLibraries.arePreloaded(), "crashes inside the JVM need Linux and a C compiler");
    }

    private TestQueue queue(int node) {
        return new TestQueue(cluster.node(node).api(), NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void locksAndCountsSurviveTheCoordinator(boolean killed) {
        cluster.createTopic(NAME, 1, 3, Map.of());
        int coordinator = queue(1).put(
                        "",
                        "{'topics':['jobs'],'configs':{'queue.backoff.ms':'','share.record.lock.duration.ms':600000}}")
                .orFail()
                .json()
                .path("coordinator")
                .asInt();
        TestQueue queue = queue(cluster.others(coordinator).getFirst());
        cluster.awaitInSync("__jofka.queues", 3);
        queue.produce(4);
        List<JsonNode> running = queue.receive(4);
        queue.acknowledge(running.subList(0, 1), "").orFail();
        if (killed) {
            cluster.kill(coordinator);
        } else {
            cluster.node(coordinator).stop();
        }
        assertThat("no running job is repeated", queue.receive(4, 0), empty());
        assertThat(queue.acknowledge(running.subList(1, 3), "").status(), is(200));
        assertThat(
                queue.acknowledge(running.subList(3, 4), ",'action':'release'").status(), is(200));
        List<JsonNode> again = queue.receive(4);
        assertThat(TestQueue.valuesOf(again), contains("3"));
        assertThat(again.getFirst().path("deliveryCount").asInt(), is(2));
        cluster.start(coordinator);
    }

    @Test
    void aLeaderThatStopsCostsAShareConsumerNoAttempt() {
        cluster.createTopic(NAME, 1, 3, Map.of());
        int leader = cluster.leader(NAME, 0);
        TestQueue queue = queue(cluster.others(leader).getFirst());
        queue.put(
                        "",
                        "{'topics':['jobs'],'configs':{'share.delivery.count.limit':1,'share.record.lock.duration.ms':600000}}")
                .orFail();
        cluster.awaitInSync("__jofka.queues", 3);
        queue.produce(1);
        try (KafkaShareConsumer<String, String> consumer = ShareConsumerIT.consumer(cluster.bootstrap(), NAME)) {
            ConsumerRecord<String, String> running =
                    ShareConsumerIT.poll(consumer).getFirst();
            cluster.node(leader).stop();
            // the client sends no acknowledgement to a new leader
            consumer.acknowledge(running, AcknowledgeType.ACCEPT);
            assertThat(ShareConsumerIT.poll(consumer).getFirst().deliveryCount(), is(Optional.of((short) 1)));
        }
        cluster.start(leader);
    }
}
