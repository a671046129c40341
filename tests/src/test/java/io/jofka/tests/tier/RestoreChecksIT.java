package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.S3Server;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores of a single node, and what stops them. */
@Tag("extended")
class RestoreChecksIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path store;

    private static NodeOptions options(String name) {
        return NodeOptions.fresh(name)
                .withProperty("jofka.tier.url", "file:" + store)
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.tier.delete-delay", "100ms");
    }

    private static Commands.Result restore(TestNode node, String rest) {
        return new Shell(node, store).run("jofka restore file:" + store + rest);
    }

    @BeforeAll
    static void loseANodeAndAnObject() throws IOException {
        try (TestNode node = TestNode.start(options("checks-lost")
                .withProperty("log.retention.ms", "-1")
                .withProperty("message.max.bytes", "5000000"))) {
            Rest api = node.api();
            assertThat(restore(node, "").err(), containsString("no finished backup of another cluster"));
            api.createTopic(
                    "frozen",
                    1,
                    Map.of(
                            "remote.storage.enable",
                            "true",
                            "remote.log.copy.disable",
                            "true",
                            "retention.ms",
                            "99999",
                            "local.retention.ms",
                            "99999"));
            new Shell(node, store)
                    .run("jofka quota set --for-user ann producer_byte_rate=111 consumer_byte_rate=222")
                    .orFail();
            fill(api);
            new Shell(node, store).run("jofka backup .backup").orFail();
        }
        Files.writeString(Files.createDirectory(store.resolve("foreign")).resolve("cluster"), "not a generation");
        Path object = firstObject();
        Files.move(object, object.resolveSibling("moved-" + object.getFileName()));
    }

    private static Path firstObject() throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(file -> file.toString().matches(".*/0/[^/]*data"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void onlyAnUnusedClusterIsRestoredAndDamageMustBeAccepted() throws IOException {
        Path moved = firstObject();
        try (TestNode node = TestNode.start(options("checks-used"))) {
            node.api().post("/producers", "{}").orFail();
            assertThat(restore(node, "").err(), containsString("Clients have used this cluster"));
        }
        try (TestNode node = TestNode.start(options("checks-new").withProperty("log.cleanup.policy", "compact"))) {
            assertThat(restore(node, "/other").err(), containsString("with jofka.restore.url"));
            assertThat(restore(node, " --generation ../x").err(), containsString("Choose one"));
            assertThat(restore(node, " --prefix t").err(), containsString("A prefix is for topics"));
            node.api().createTopic("t", 1, Map.of());
            assertThat(restore(node, "").err(), containsString("has the topic t"));
            node.api().delete("/topics/t").orFail();

            Shell shell = new Shell(node, store);
            shell.run("jofka quota set --for-user ann producer_byte_rate=333").orFail();
            assertThat(restore(node, " --dry-run").exit(), is(6));
            assertThat(restore(node, "").err(), containsString("t-0: Offsets 0 to 0 are unreadable"));
            Path generation = store.resolve(
                    node.api().get("/tier").json().get("generation").asText());
            try (var topicFolders = Files.newDirectoryStream(generation, "????????-*.0*")) {
                assertThat(
                        "a rejected restore writes no manifests",
                        !topicFolders.iterator().hasNext());
            }
            assertThat(node.api().get("/topics/t").status(), is(404));
            assertThat(
                    restore(node, "/ --accept-loss -o json").orFail(),
                    allOf(
                            containsString("t-0: Offsets 0 to 0"),
                            containsString("old default cleanup.policy=delete"),
                            not(containsString("are not restored"))));
            assertThat(node.api().get("/quotas").text(), allOf(containsString("222"), containsString("333")));
            Files.move(moved, Path.of(moved.toString().replace("moved-", "")));
            assertThat(restore(node, "").orFail(), containsString("nothing has changed now"));
            assertThat(shell.run("jofka consume t --end --format value").orFail(), is("2\n"));
            assertThat(
                    shell.run("jofka config list --topic t").orFail(),
                    matchesPattern("(?s).*\\nmax.message.bytes +5000000 .*\\nretention.ms +-1 .*"));
            assertThat(
                    shell.run("jofka restore .backup --prefix b. >&2 && jofka consume b.t --end --format value | sort")
                            .orFail(),
                    is("1\n2\n"));
            Await.until(
                    DEADLINE,
                    "the objects are copied",
                    () -> node.api().post("/tier/adopt", "").status() == 204);
            assertThat(
                    shell.run("jofka tier adopt && jofka tier status -o json").orFail(),
                    not(containsString("\"restored\"")));
        }
    }

    @Test
    void theSettingsOfEveryNodeAreChecked(@TempDir Path other) throws IOException {
        Path users = Files.writeString(other.resolve(".users"), "admin:admin-secret\n");
        UnaryOperator<NodeOptions> secured = options -> options.withProperty("jofka.tier.url", "file:" + other)
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.tier.delete-delay", "100ms")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.bootstrap-file", users.toString())
                .withProperty("jofka.security.super-users", "User:ANONYMOUS;User:admin");
        try (TestNode node = TestNode.start(secured.apply(NodeOptions.fresh("secured-lost")))) {
            fill(node.api());
        }
        try (TestCluster cluster = TestCluster.embedded("secured-new", 3, secured)) {
            Shell shell = new Shell(cluster.node(1), other);
            String restore = "JOFKA_USER=admin JOFKA_PASSWORD=admin-secret jofka restore file:" + other;
            shell.run(restore + " --dry-run").orFail();
            // otherwise the weaker node below would not start
            shell.run("jofka config set --all-nodes security.required=off").orFail();
            cluster.node(3).stop();
            assertThat(shell.run(restore).err(), containsString("Node 3 does not answer"));
            cluster.reconfigure(3, options -> options.withProperty("jofka.security.mode", "observe"));
            cluster.start(3);
            Await.until(
                    DEADLINE,
                    "node 1 has reconnected",
                    () -> shell.run(restore).err().contains("Node 3 would protect the records less"));
            assertThat(cluster.node(1).api().get("/topics/t").status(), is(404));

            cluster.node(3).stop();
            cluster.reconfigure(3, options -> secured.apply(options).withProperty("log.retention.ms", "1000"));
            cluster.start(3);
            Await.until(
                    DEADLINE,
                    "node 1 has reconnected",
                    () -> shell.run(restore + " --dry-run").exit() == 0);
            assertThat(shell.run(restore).orFail(), containsString("retention.ms=604800000; that of node 3 is 1000"));
        }
    }

    @Test
    void aConsumerWaitsForARestoredObjectThatIsMissing(@TempDir Path other) {
        String url = "file:" + other;
        String lost;
        try (TestNode node = TestNode.start(options("repeat-lost").withProperty("jofka.tier.url", url))) {
            fill(node.api());
            lost = node.api().get("/tier").json().get("generation").asText();
        }
        try (TestNode node = TestNode.start(NodeOptions.fresh("repeat-new").withProperty("jofka.tier.url", url))) {
            Shell shell = new Shell(node, other);
            shell.run("jofka restore " + url + " && jofka tier adopt").orFail();
            Folders.delete(other.resolve(lost));

            assertThat(
                    consumeWhileAnObjectIsMissing(shell),
                    allOf(containsString("Retrying t-1 at offset 0"), containsString("\n2\n")));
        }
    }

    /** The object is put back when the consumer reports it. */
    private static String consumeWhileAnObjectIsMissing(Shell shell) {
        return shell.run("""
                object=$(echo */*/1/*.data)
                mv "$object" .moved
                jofka consume t --partition 1 --end --format value 2>&1 | while read -r line; do
                  echo "$line"
                  case $line in *Retrying*) mv .moved "$object" ;; esac
                done
                """).orFail();
    }

    @Test
    void metadataThatNeedsSeveralStepsComesBackFromMinio() {
        try (S3Server minio = S3Server.minio()) {
            String schemas;
            try (NodeProcess node = NodeProcess.start(minio.configure(options("minio-lost")))) {
                Rest api = node.api();
                for (int i = 0; i < 4; i++) {
                    String schema = "{\"type\":\"record\",\"name\":\"R" + i + "\",\"fields\":[],\"doc\":\""
                            + "x".repeat(400_000) + "\"}";
                    api.post(
                                    "//subjects/s" + i + "/versions",
                                    Rest.text(Rest.JSON.createObjectNode().put("schema", schema)))
                            .orFail();
                }
                schemas = api.get("//schemas").orFail().text();
                fill(api);
                node.kill();
            }
            try (NodeProcess node = NodeProcess.start(minio.configure(options("minio-new")))) {
                assertThat(
                        new Shell(node, store)
                                .run("jofka restore " + minio.url()
                                        + " >&2 && jofka consume t --end --format value | sort")
                                .orFail(),
                        is("1\n2\n"));
                assertThat(
                        "the schemas are the same",
                        node.api().get("//schemas").text().equals(schemas));
            }
        }
    }

    private static void fill(Rest api) {
        api.createTopic("t", 2, Map.of("remote.storage.enable", "true"));
        api.post("/topics/t/records", "{\"records\":[{\"partition\":0,\"value\":1},{\"partition\":1,\"value\":2}]}")
                .orFail();
        Await.until(
                DEADLINE,
                "the uploads",
                () -> api.get("/topics/t/partitions")
                        .json()
                        .findValuesAsText("remoteEndOffset")
                        .equals(List.of("1", "1")));
        api.post("/backups", "").orFail();
    }
}
