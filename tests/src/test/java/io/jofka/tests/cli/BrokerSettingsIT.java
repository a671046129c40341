package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's broker settings reach a node from all sources. The comparison with Kafka covers their effect on its port. */
class BrokerSettingsIT {
    @Test
    @Tag("extended")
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
                    node.awaitLog("ready "),
                    allOf(
                            containsString("jofka.transactions.max-timeout=3600000"),
                            containsString("has no effect: use jofka.data-dir"),
                            containsString("offsets.retention.minutes has no effect"),
                            containsString("KAFKA_NUM_PARTITIONS has no effect"),
                            containsString("NOT protected by ssl.keystore.password"),
                            not(containsString("s3cret"))));
        }
    }

    @Test
    void keysThatOnlyOneInterfaceAcceptsKeepWorking(@TempDir Path folder) throws Exception {
        try (TestNode node = TestNode.start("changes");
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            node.api().createTopic("tiered", 1, Map.of("remote.storage.enable", "true"));
            set(admin, new ConfigResource(ConfigResource.Type.TOPIC, "tiered"), "remote.storage.enable", "true");
            Shell shell = new Shell(node, folder);
            shell.run("jofka backup saved && jofka restore saved --prefix again-")
                    .orFail();
            assertThat(node.api().get("/topics/again-tiered").orFail().text(), containsString("remote.storage.enable"));

            Rest.Answer misspelt = node.api()
                    .send(
                            "PATCH",
                            "/nodes/1/configs",
                            BodyPublishers.ofString("{\"configs\": {\"num.partition\": 2}}"),
                            Map.of("Content-Type", "application/json"));
            assertThat(misspelt.problem(), is("invalid-config"));

            set(admin, new ConfigResource(ConfigResource.Type.BROKER, "1"), "max.connections", "1");
            URI kafka = URI.create("//" + node.kafka());
            try (Socket second = new Socket(kafka.getHost(), kafka.getPort())) {
                second.setSoTimeout(20_000);
                assertThat("closed by the node", second.getInputStream().read(), is(-1));
            }
        }
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all().get(60, TimeUnit.SECONDS);
    }
}
