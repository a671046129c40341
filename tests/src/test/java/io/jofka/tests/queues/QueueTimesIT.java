package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import org.junit.jupiter.api.Test;

/** A queue remembers when its rate limit has allowed a delivery. */
class QueueTimesIT {
    private static TestNode start(String name) {
        return TestNode.start(NodeOptions.fresh(name).withProperty("jofka.groups.partitions", "1"));
    }

    @Test
    void aRestartNeitherUsesNorReturnsTheDeliveryOfADay() {
        try (TestNode first = start("daily-rate")) {
            TestQueue.create(first.api(), "daily", 1, "'queue.rate.limit':1,'queue.rate.period.ms':86400000")
                    .produce(2);
            new TestQueue(first.api(), "daily").awaitCount("ready", 2);
            first.stop();
            try (TestNode second = first.again()) {
                TestQueue queue = new TestQueue(second.api(), "daily");
                queue.acknowledge(queue.receive(1), "").orFail();
                second.stop();
                try (TestNode third = second.again()) {
                    TestQueue limited = new TestQueue(third.api(), "daily");
                    limited.awaitCount("ready", 1);
                    assertThat(limited.receive(1, 200).size(), is(0));
                }
            }
        }
    }
}
