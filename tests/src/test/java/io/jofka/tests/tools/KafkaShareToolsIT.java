package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's four tools for share groups. */
@Tag("extended")
class KafkaShareToolsIT {
    @Test
    void theToolsConsumeDescribeResetAndDelete() throws Exception {
        try (TestNode node =
                        TestNode.start(NodeOptions.fresh("share-tools").withProperty("jofka.groups.partitions", "1"));
                KafkaTools tools = new KafkaTools(node.kafka())) {
            node.api().createTopic("jobs", 1, Map.of());
            node.api()
                    .post(
                            "/topics/jobs/records",
                            "{\"records\":[{\"value\":\"a\"},{\"value\":\"b\"},{\"value\":\"c\"}]}")
                    .orFail();
            tools.run("kafka-configs --alter --group work --add-config share.auto.offset.reset=earliest");
            assertThat(
                    tools.run("kafka-console-share-consumer --group work --topic jobs --max-messages 3"),
                    stringContainsInOrder("a\nb\nc\n", "3 messages"));
            assertThat(
                    KafkaTools.rows(tools.run("kafka-share-groups --list --state"), "work"),
                    contains(contains("work", "Empty")));
            assertThat(
                    KafkaTools.rows(tools.run("kafka-groups --list"), "work"),
                    contains(contains("work", "Share", "share")));
            assertThat(
                    KafkaTools.rows(tools.run("kafka-share-groups --describe --group work"), "jobs"),
                    contains(contains("work", "jobs", "0", "3", "0")));

            String reset = "kafka-share-groups --reset-offsets --group work --topic jobs --to-earliest --execute";
            tools.run(reset);
            assertThat(
                    tools.run(
                            "kafka-share-consumer-perf-test --group work --topic jobs --num-records 3 --timeout 30000"),
                    containsString(", 3, "));
            tools.run(reset);
            assertThat(
                    tools.run(
                            "kafka-verifiable-share-consumer --group-id work --topic jobs --max-messages 3 --acknowledgement-mode sync"),
                    stringContainsInOrder("\"records_consumed\"", "\"offsets_acknowledged\"", "\"success\":true"));
            assertThat(
                    tools.run("kafka-share-groups --delete-offsets --group work --topic jobs"),
                    containsString("Successful"));
            assertThat(tools.run("kafka-share-groups --delete --group work"), containsString("successful"));
            assertThat(node.api().get("/queues/work").status(), is(404));
        }
    }
}
