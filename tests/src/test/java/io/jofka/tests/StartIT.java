package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot serve says why and ends. */
class StartIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Test
    void aTakenRestPortEndsTheStart() throws Exception {
        NodeOptions options = NodeOptions.fresh("taken");
        try (ServerSocket _ = new ServerSocket(options.restPort(), 1, InetAddress.getLoopbackAddress())) {
            String log = NodeProcess.startRefused(options, Duration.ofMinutes(2));
            assertThat(log, containsString("REST port " + options.restPort() + " is already in use"));
            assertThat(log, not(containsString("ready rest=")));
            assertThat(log, not(containsString("\tat ")));
        } finally {
            Folders.delete(options.data());
        }
    }

    @Test
    void aSettingsFileThatIsNoYamlIsRefusedByItsLine(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("jofka.yaml"), "server:\n\tport: 1\n");
        String log = NodeProcess.startRefused(
                NodeOptions.fresh("tab").withProperty("jofka.config", file.toString()), Duration.ofMinutes(2));

        assertThat(log, containsString("jofka.yaml cannot be read as YAML: line 2"));
        assertThat(log, not(containsString("\tat ")));
    }

    @Test
    void theStartupCacheIsNotTrainedOnExistingData(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("logs"));
        NodeOptions options = NodeOptions.fresh("train")
                .withProperty("jofka.boot.train", "true")
                .withProperty("jofka.data-dir", folder.toString());
        assertThat(
                NodeProcess.startRefused(options, Duration.ofMinutes(2)),
                containsString("needs an empty jofka.data-dir"));
    }

    @Test
    void aLogInJsonHasOneObjectOnEachLineUntilTheNodeHasStopped() throws IOException {
        NodeOptions options = NodeOptions.fresh("json").withEnvironment(Map.of("JOFKA_LOGGING_FORMAT", "json"));
        try (NodeProcess node = NodeProcess.start(options)) {
            // NodeProcess.stop closes the pipe, which loses the last lines
            Commands.run(DEADLINE, List.of("kill", Long.toString(node.pid()))).orFail();
            Await.until(DEADLINE, node::logTail, () -> node.logTail().contains("\"stopped\""));
            for (String line : Files.readAllLines(node.logFile())) {
                if (!line.startsWith("ready ")) {
                    assertThat(line, Rest.JSON.readTree(line).path("node").asInt(), is(1));
                }
            }
        }
    }

    /** Kubernetes describes the services of a namespace in variables whose names may be those of settings. */
    @Test
    void variablesThatDescribeServicesAreNoSettings() {
        NodeOptions options = NodeOptions.fresh("services")
                .withEnvironment(Map.of("JOFKA_PEER_PORT", "tcp://10.0.0.7:9190", "JOFKA_SERVICE_HOST", "10.0.0.7"));
        try (NodeProcess node = NodeProcess.start(options)) {
            assertThat(node.alive(), is(true));
        }
    }

    @Test
    void aMissingSettingsFileAndAnUnknownVariableAreRefused() {
        assertThat(
                refusal("JOFKA_CONFIG", "absent.yaml"),
                containsString("the file absent.yaml, named by JOFKA_CONFIG, does not exist"));
        assertThat(refusal("JOFKA_KAFKA_PROT", "9092"), containsString("did you mean JOFKA_KAFKA_PORT?"));
    }

    private static String refusal(String variable, String value) {
        return NodeProcess.startRefused(
                NodeOptions.fresh("variables").withEnvironment(Map.of(variable, value)), Duration.ofMinutes(2));
    }

    /** A supervisor restarts a node whose health checks do not answer, and then a majority never forms. */
    @Test
    void aNodeThatWaitsForOthersIsAliveAndSaysWhoIsMissing(@TempDir Path folder) throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        int port = Ports.pair();
        int closed = Ports.pair();
        NodeOptions options = NodeOptions.fresh("waiting")
                .withJvm("-Djdk.net.hosts.file=" + hosts)
                .withProperty("jofka.cluster.id", "waiting")
                .withProperty("jofka.peer.port", Integer.toString(port))
                .withProperty(
                        "server.cluster.peers",
                        "1@127.0.0.1:" + port + ",2@127.0.0.1:" + closed + ",3@node-3.example.com:9190");
        try (NodeProcess node = NodeProcess.startIncomplete(options)) {
            Await.until(Duration.ofMinutes(1), "the node answers", () -> answers(node, "live"));
            assertThat(node.api().get("//health/live").status(), is(200));
            Rest.Answer started = node.api().get("//health/started");
            assertThat(started.status(), is(503));
            assertThat(
                    started.json()
                            .path("checks")
                            .path(0)
                            .path("data")
                            .path("missingControllers")
                            .asText(),
                    is("2@127.0.0.1:" + closed + ",3@node-3.example.com:9190"));
            assertThat(node.api().get("/topics").problem(), is("starting"));

            Await.until(
                    Duration.ofMinutes(1),
                    "the log names both",
                    () -> node.logTail()
                            .contains("node 3 at node-3.example.com:9190 cannot be reached: the host name is unknown"));
            assertThat(node.logTail(), containsString("node 2 at 127.0.0.1:" + closed + " refused the connection"));
            assertThat(node.logTail(), not(containsString("\tat ")));
            assertThat(node.logTail().lines().count(), lessThan(20L));
            assertThat(node.terminate(), is(143));
        }
    }

    private static boolean answers(NodeProcess node, String check) {
        try {
            return node.api().get("//health/" + check).status() > 0;
        } catch (UncheckedIOException refused) {
            return false;
        }
    }
}
