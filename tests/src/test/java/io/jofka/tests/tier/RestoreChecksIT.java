package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores of a single node, and what stops them. One node runs at a time. */
@Tag("slow")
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

    private static Commands.Result restore(NodeProcess node, String rest) {
        return new Shell(node, store).run("jofka restore file:" + store + rest);
    }

    @BeforeAll
    static void loseANodeAndAnObject() throws IOException {
        try (NodeProcess node = NodeProcess.start(options("checks-lost")
                .withProperty("log.retention.ms", "-1")
                .withProperty("message.max.bytes", "5000000"))) {
            Rest api = node.api();
            assertThat(restore(node, "").err(), containsString("no snapshot of another cluster"));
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
            fill(api, 2);
            new Shell(node, store).run("jofka backup .backup").orFail();
            node.kill();
        }
        Files.writeString(Files.createDirectory(store.resolve("foreign")).resolve("cluster"), "not a generation");
        try (Stream<Path> files = Files.walk(store)) {
            Files.delete(files.filter(file -> file.toString().matches(".*/0/[^/]*data"))
                    .findFirst()
                    .orElseThrow());
        }
    }

    @Test
    void onlyAnUnusedClusterIsRestoredAndDamageMustBeAccepted() {
        try (NodeProcess node = NodeProcess.start(options("checks-used"))) {
            node.api().post("/producers", "{}").orFail();
            assertThat(restore(node, "").err(), containsString("Clients have used this cluster"));
        }
        try (NodeProcess node =
                NodeProcess.start(options("checks-new").withProperty("log.cleanup.policy", "compact"))) {
            assertThat(restore(node, "/other").err(), containsString("only from its own store"));
            assertThat(restore(node, " --generation ../x").err(), containsString("Choose one"));
            assertThat(restore(node, " --topic t").err(), containsString("only for backups"));
            node.api().createTopic("t", 1, Map.of());
            assertThat(restore(node, "").err(), containsString("has the topic t"));
            node.api().delete("/topics/t").orFail();

            assertThat(restore(node, " --dry-run").exit(), is(6));
            assertThat(restore(node, "").err(), containsString("t-0: Offsets 0 to 0 are unreadable"));
            assertThat(node.api().get("/topics/t").status(), is(404));
            assertThat(
                    restore(node, "/ --accept-loss -o json").orFail(),
                    allOf(
                            containsString("t-0: Offsets 0 to 0"),
                            containsString("old default cleanup.policy=delete"),
                            not(containsString("are not restored"))));
            Shell shell = new Shell(node, store);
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
                    "the end of the lease",
                    () -> node.api().post("/tier/adopt", "").status() == 204);
            assertThat(
                    shell.run("jofka tier adopt && jofka tier status -o json").orFail(),
                    not(containsString("\"restored\"")));
        }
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
                fill(api, 1);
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

    private static void fill(Rest api, int topics) {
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
        Await.until(DEADLINE, "an idle cluster uploads no snapshots for ten periods", () -> {
            JsonNode before = api.get("/tier/generations").json();
            return before.findPath("topics").asInt() == topics
                    && !Await.within(
                            Duration.ofSeconds(1),
                            () -> !api.get("/tier/generations").json().equals(before));
        });
    }
}
