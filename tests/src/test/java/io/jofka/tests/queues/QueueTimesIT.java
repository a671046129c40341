package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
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
                    containsString("set 'paused'"));
            queue.patch("/schedules/close", "{'paused':true}").orFail();
            JsonNode replaced = queue.put("/schedules/close", YEARLY).json();
            assertThat(replaced.at("/spec/paused").asBoolean(), is(true));
            assertThat(replaced.has("nextTime"), is(false));
            assertThat(
                    queue.patch("/schedules/close", "{'paused':false}")
                            .json()
                            .path("nextTime")
                            .asText(),
                    is(next));

            for (String invalid : List.of("{}", "{'rewindTo':'2900-01-01T00:00:00Z'}", "{'rewindTo':'yesterday'}")) {
                assertThat(invalid, queue.patch("/schedules/close", invalid).status(), is(422));
            }
            queue.patch("/schedules/close", "{'rewindTo':'2001-01-01T00:00:00Z'}")
                    .orFail();
            queue.awaitCount("ready", 2L * (Year.now(ZoneOffset.UTC).getValue() - 2020));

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
