package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.time.Year;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** A queue remembers when its schedules have fired, and when its rate limit has allowed a delivery. */
class QueueTimesIT {
    private static final String YEARLY = "{'cron':'@yearly','since':'2020-06-01T00:00:00Z'}";

    private static TestNode start(String name) {
        return TestNode.start(NodeOptions.fresh(name).withProperty("jofka.groups.partitions", "1"));
    }

    @Test
    void aScheduleThatIsPausedOrDeletedRepeatsNoTimeUnlessItIsRewound() {
        try (TestNode node = start("paused-schedule")) {
            TestQueue queue = TestQueue.create(node.api(), "billing", 1, "");
            queue.put("/schedules/close", YEARLY).orFail();
            queue.awaitCount("ready", Year.now(ZoneOffset.UTC).getValue() - 2020);
            String next = queue.put("/schedules/close", YEARLY)
                    .json()
                    .path("nextTime")
                    .asText();
            assertThat(next, containsString(Year.now(ZoneOffset.UTC).plusYears(1) + "-01-01"));

            assertThat(
                    queue.put("/schedules/close", "{'cron':'@yearly','since':'2900-06-01T00:00:00Z'}")
                            .text(),
                    containsString("2901-01-01"));
            assertThat(
                    queue.put("/schedules/close", YEARLY)
                            .json()
                            .path("nextTime")
                            .asText(),
                    is(next));

            node.api().delete("/queues/billing/schedules/close").orFail();
            assertThat(queue.put("/schedules/close", YEARLY).text(), containsString("its times would run again"));
            queue.put("/schedules/close", "{'cron':'@yearly','since':'2900-06-01T00:00:00Z'}")
                    .orFail();
            assertThat(queue.put("/schedules/close", YEARLY).text(), containsString("its times would run again"));
            assertThat(
                    queue.put("/schedules/close", "{'cron':'@yearly'}")
                            .json()
                            .path("nextTime")
                            .asText(),
                    is(next));

            assertThat(
                    queue.put("/schedules/close?rewind=true", "{'cron':'@yearly'}")
                            .text(),
                    containsString("set 'since'"));
            queue.put("/schedules/close?rewind=true", YEARLY).orFail();
            queue.awaitCount("ready", 2 * (Year.now(ZoneOffset.UTC).getValue() - 2020));
        }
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
