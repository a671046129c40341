package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A webhook that never succeeds, on a node of its own that restarts. */
class DisabledPushIT {
    private final AtomicInteger status = new AtomicInteger();

    @Test
    void aPushWithoutSuccessIsDisabledAcrossARestartUntilItIsResumed() throws IOException {
        status.set(404);
        try (TestNode first = TestNode.start(Receiver.allowed(NodeOptions.fresh("push-disabled"))
                        .withProperty("jofka.groups.partitions", "1")
                        .withProperty("jofka.queues.partitions", "1")
                        .withProperty("jofka.log.retention-interval", "100ms"));
                Receiver receiver = new Receiver(_ -> status.get())) {
            TestQueue queue = TestQueue.create(first.api(), "abandoned", 1, "'queue.backoff.ms':'86400000'");
            queue.produce(2, i -> "{'value':'" + i + "'" + (i == 0 ? ",'timestampMs':1000}" : "}"));
            assertThat(
                    queue.put("/push", "{'url':'" + receiver.url() + "'}")
                            .json()
                            .path("disableAfterMs")
                            .asLong(),
                    is(Duration.ofDays(5).toMillis()));
            queue.put("/push", "{'disableAfterMs':1}").orFail();
            Await.until(TestQueue.DEADLINE, "it is disabled", () -> {
                queue.post("/redrive", "{'state':'retrying'}").orFail();
                return queue.describe().at("/push/state").asText().equals("disabled");
            });
            first.stop();
            try (TestNode second = first.again()) {
                TestQueue again = new TestQueue(second.api(), "abandoned");
                assertThat(
                        again.describe().path("blocked").asText(),
                        allOf(containsString("is disabled"), containsString("status 404")));
                second.api()
                        .patch("/topics/abandoned/configs", "{\"configs\":{\"retention.ms\":1}}")
                        .orFail();
                again.awaitCount("expired", 2);
                second.api()
                        .patch("/topics/abandoned/configs", "{\"configs\":{\"retention.ms\":-1}}")
                        .orFail();
                status.set(200);
                again.produce(1, _ -> "{'value':'later'}");

                again.put("", "{'configs':{'queue.paused':false}}").orFail();

                Await.until(
                        TestQueue.DEADLINE,
                        "the later record",
                        () -> again.job(2).equals("done 1"));
                assertThat(again.describe().at("/push/state").asText(), is("active"));
            }
        }
    }
}
