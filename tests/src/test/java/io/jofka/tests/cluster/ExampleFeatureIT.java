package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds the example feature to the node as docs/internals/architecture.md says: one line, and its operations in the OpenAPI document. */
@Tag("cluster")
@Tag("extended")
class ExampleFeatureIT {
    private static final String LINE = "io.jofka.node.counters.Counters.TYPE,";
    private static final String OPERATIONS = """
          /api/v1/counters/{counter}:
            post: {operationId: incrementCounter, x-right: alter cluster, responses: {'200': {description: The value}}}
          /api/v1/counters/{counter}/step:
            put: {operationId: setStep, x-right: alter cluster, responses: {'204': {description: It is set}}}
        """;

    @Test
    void aFeatureNeedsOneLineAndItsOperations(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = TestCluster.start(
                "example",
                3,
                options -> options.withLongSessions()

                        // an increment that meets a change of its leader has an unknown outcome
                        .withProperty("jofka.controller.balance-interval", "1h")
                        .withProperty("jofka.counters.max", "30")
                        .withJvm("-XX:TieredStopAtLevel=1"),
                build(folder))) {
            cluster.awaitOnline();
            assertThat(
                    cluster.ids().stream()
                            .map(id -> increment(cluster, id).text())
                            .toList(),
                    contains("1", "2", "3"));
            Rest api = cluster.node(2).api();
            assertThat(api.get("//health/ready").text(), containsString("\"max\":30"));
            api.send(
                            "PUT",
                            "/counters/visits/step",
                            BodyPublishers.ofString("{\"step\":10}"),
                            Map.of("Content-Type", "application/json"))
                    .orFail();
            assertThat(increment(cluster, 3).text(), is("13"));
            assertThat(
                    api.get("/topics/__jofka.counters")
                            .orFail()
                            .json()
                            .path("internal")
                            .asBoolean(),
                    is(true));
            cluster.createTopic("visits", 1, 3, Map.of());
            assertThat(
                    api.post("/topics/visits/records", "{\"records\":[{\"value\":1}]}")
                            .text(),
                    containsString("belongs to a counter"));
            cluster.ids()
                    .forEach(id ->
                            cluster.node(id).api().post("/raft/snapshots", "").orFail());

            cluster.killAll();
            cluster.startAll();
            cluster.awaitOnline();
            cluster.awaitInSync("__jofka.counters", 3);
            cluster.awaitSameMetadata();
            assertThat(increment(cluster, 1).text(), is("23"));
            assertThat(increment(cluster, 2).text(), containsString("would exceed 30"));
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                assertThat(
                        admin.describeDelegationToken().delegationTokens().get().stream()
                                .map(token -> token.tokenInfo().tokenId())
                                .toList(),
                        contains("visits"));
            }
        }
    }

    private static Rest.Answer increment(TestCluster cluster, int node) {
        return cluster.node(node).api().post("/counters/visits", "");
    }

    /** A copy of the node's jar with the feature. Its own classes and resources hide those of its libraries. */
    private static Path build(Path folder) throws IOException {
        Path node = Folders.root().resolve("node");
        Path jar = Files.copy(NodeProcess.jar(), folder.resolve("jofka-node.jar"));
        Files.createSymbolicLink(folder.resolve("libs"), NodeProcess.jar().resolveSibling("libs"));
        Path features = Files.writeString(
                folder.resolve("Features.java"),
                Files.readString(node.resolve("src/main/java/io/jofka/node/boot/Features.java"))
                        .replace("List.of(\n", "List.of(\n" + LINE + "\n"));
        Path classes = folder.resolve("classes");
        List<String> arguments = new ArrayList<>(List.of(
                "-parameters", "-proc:none", "-cp", jar.toString(), "-d", classes.toString(), features.toString()));
        try (Stream<Path> sources = Files.list(node.resolve("src/test/java/io/jofka/node/counters"))) {
            sources.forEach(source -> arguments.add(source.toString()));
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)), is(0));
        try (FileSystem inside = FileSystems.newFileSystem(jar);
                Stream<Path> compiled = Files.walk(classes)) {
            for (Path file : compiled.filter(Files::isRegularFile).toList()) {
                Path entry = inside.getPath(classes.relativize(file).toString());
                Files.createDirectories(entry.getParent());
                Files.write(entry, Files.readAllBytes(file));
            }
            Files.writeString(
                    inside.getPath("META-INF/openapi.yaml"),
                    Files.readString(Folders.root().resolve("openapi/openapi.yaml"))
                            .replace("\npaths:\n", "\npaths:\n" + OPERATIONS));
        }
        return jar;
    }
}
