package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.history.History;
import io.jofka.tests.workload.Target;
import io.jofka.tests.workload.Workload;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * kill -9 under load, again and again on the same data: nothing acknowledged is lost, nothing is twice for producers
 * that can retry, each producer's order is kept, and both protocols read the same.
 */
class CrashIT {
    private static final int PARTITIONS = 6;
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    @Test
    void nothingAcknowledgedIsLostWhenTheNodeIsKilled() {
        killUnderLoad("replicated");
    }

    /** {@link PowerLossIT} also kills a node with such a topic. */
    @Test
    @Tag("extended")
    void nothingAcknowledgedOnAForcedTopicIsLostWhenTheNodeIsKilled() {
        killUnderLoad("forced");
    }

    private static void killUnderLoad(String durability) {
        Rounds rounds = Rounds.asked();
        NodeProcess node = NodeProcess.start("crash-" + durability);
        try {
            String topic = "crash";
            // small segments, so that kills hit rolls and recovery of several of them
            node.api().createTopic(topic, PARTITIONS, Map.of("durability", durability, "segment.bytes", "1048576"));
            Target target = new Target(node.rest(), node.kafka(), topic, PARTITIONS, new History());
            for (int round = 0; round < rounds.count(); round++) {
                SplittableRandom random = rounds.random(round);
                String name = "crash " + durability + " round " + round + " seed " + rounds.seed(round);
                Workload workload = new Workload(target, round, random.nextInt(400));
                long before = target.history().acked();
                Await.until(
                        DEADLINE,
                        name + ": acknowledgements",
                        () -> target.history().acked() > before + 50);
                pause(200 + random.nextInt(1_500));
                node.kill();
                node = node.again();
                long after = target.history().acked();
                Await.until(
                        DEADLINE,
                        name + ": acknowledgements after the restart",
                        () -> target.history().acked() > after + 50);
                workload.end();
                RoundCheck.check(
                        target, name + ", ready after " + node.readyAfter().toMillis() + " ms");
            }
        } catch (AssertionError e) {
            throw new AssertionError("-Dseed=" + rounds.firstSeed() + "; " + e.getMessage() + "\n" + node.logTail(), e);
        } finally {
            node.close();
        }
    }

    /** The instant of the kill is what is random here; there is nothing to wait for. */
    private static void pause(long millis) {
        java.util.concurrent.locks.LockSupport.parkNanos(
                Duration.ofMillis(millis).toNanos());
    }

    @Test
    void recordsSurviveAKillRightAfterAcksAllAndAStopRightAfterAcksOne() throws Exception {
        try (TestCluster cluster = Killable.single("crash-acks")) {
            TestNode node = cluster.node(1);
            node.api().createTopic("all", 1, Map.of());
            node.api().createTopic("leader", 1, Map.of());
            try (var producer = NumberedRecords.producer(node.kafka(), "all")) {
                NumberedRecords.await(NumberedRecords.send(producer, "all", 0, 50, "a"));
                node.kill();
            }
            cluster.start(1);
            node = cluster.node(1);
            assertThat(NumberedRecords.read(node.kafka(), "all", 1), is(NumberedRecords.numbers(50)));
            try (var producer = NumberedRecords.producer(node.kafka(), "1")) {
                NumberedRecords.await(NumberedRecords.send(producer, "leader", 0, 50, "a"));
                node.stop();
            }
            cluster.start(1);
            node = cluster.node(1);
            assertThat(NumberedRecords.read(node.kafka(), "leader", 1), is(NumberedRecords.numbers(50)));
            assertThat(NumberedRecords.read(node.kafka(), "all", 1), is(NumberedRecords.numbers(50)));
        }
    }
}
