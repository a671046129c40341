package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's broker settings reach a node from all sources. The comparison with Kafka covers their effect on its port. */
class BrokerSettingsIT {
    @Test
    void settingsApplyOrAreNamedInAWarning(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("jofka.yaml"), """
            log:
              retention.hours: 2
              dirs: [/a, /b]
            ssl.keystore.password: ${file:/s3cret}
            offsets.retention.minutes: 1
            jofka.groups.offset-retention: 7d
            """);
        NodeOptions options = NodeOptions.fresh("settings")
                .withProperty("jofka.config", file.toString())
                .withProperty("transaction.max.timeout.ms", "3600000")
                .withEnvironment(Map.of("DELETE_TOPIC_ENABLE", "false", "KAFKA_NUM_PARTITIONS", "3"));
        try (NodeProcess node = NodeProcess.start(options)) {
            node.api().createTopic("kept", 1, Map.of());

            assertThat(node.api().delete("/topics/kept").problem(), is("policy-violation"));
            assertThat(node.api().delete("/topics/kept?dryRun=true").problem(), is("policy-violation"));
            assertThat(
                    new Shell(node, folder)
                            .run("jofka topic delete kept 2>&1 || true")
                            .orFail(),
                    containsString("delete.topic.enable=false"));
            assertThat(node.api().get("/topics/kept/configs").orFail().text(), containsString("7200000"));
            assertThat(
                    Files.readString(node.logFile()),
                    allOf(
                            containsString("jofka.transactions.max-timeout=3600000"),
                            containsString("has no effect: use jofka.data-dir"),
                            containsString("offsets.retention.minutes has no effect"),
                            containsString("KAFKA_NUM_PARTITIONS has no effect"),
                            containsString("NOT protected by ssl.keystore.password"),
                            not(containsString("s3cret"))));
        }
    }
}
