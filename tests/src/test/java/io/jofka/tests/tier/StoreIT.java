package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.S3Server;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node gets a bucket, loses it, and is started without it. */
class StoreIT {
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final String ENABLE = "remote.storage.enable";

    private static JsonNode await(TestNode node, String pointer, String pattern) {
        AtomicReference<JsonNode> status = new AtomicReference<>(Rest.JSON.nullNode());
        Await.until(
                DEADLINE,
                () -> status.get() + node.logTail(),
                () -> status.updateAndGet(_ -> node.api().get("/tier").orFail().json())
                        .at(pointer)
                        .asText()
                        .matches(pattern));
        return Objects.requireNonNull(status.get());
    }

    @Test
    @Tag("extended")
    void theStatusFollowsTheStoreAndShowsNoSecret() throws Exception {
        assumeTrue(Commands.find("minio").isPresent(), "minio is not installed");
        NodeOptions plain = NodeOptions.fresh("store");
        Path classes = Folders.target().resolve("store-classes.log");
        try (S3Server server = S3Server.minio();
                NodeProcess before =
                        NodeProcess.start(plain.withJvm("-Xlog:class+load:file=" + classes + "::filecount=0"))) {
            before.api().createTopic("earlier", 1, Map.of(ENABLE, "true"));
            assertThat(await(before, "/nodes/0/state", "unconfigured").has("generation"), is(false));
            before.stop();
            assertThat(Files.readString(classes).contains("software.amazon"), is(false));
            server.down();
            NodeProcess node = NodeProcess.start(server.configure(plain)
                    .withProperty("jofka.tier.interval", "100ms")
                    .withEnvironment(awsSettingsThatWouldFail()));
            try {
                uploadsOnceTheStoreIsUp(server, node);
                assertThat(
                        Files.readString(node.logFile()),
                        allOf(
                                containsString("secret-key=***"),
                                containsString("jofka.tier.url: earlier"),
                                not(containsString(S3Server.SECRET_KEY)),
                                not(containsString(S3Server.ACCESS_KEY))));
            } finally {
                node.kill();
            }
            try (NodeProcess after = NodeProcess.start(plain)) {
                await(after, "/nodes/0/problem", ".*jofka.tier.url is not set on this node");
            }
        }
    }

    @Test
    void foreignFoldersAreReportedAndAMissingStoreIsNotCreated(@TempDir Path folder) throws IOException {
        Path store = folder.resolve("my store");
        try (TestNode node = TestNode.start(NodeOptions.fresh("folder-store")
                .withProperty("jofka.tier.url", store.toUri().toString())
                .withProperty("jofka.tier.interval", "100ms"))) {
            String own = await(node, "/nodes/0/problem", ".*my store does not exist.*")
                    .path("generation")
                    .asText();
            Files.createDirectories(store.resolve("other"));
            Files.createDirectories(store.resolve(own + "/stray"));
            node.api().createTopic("t", 1, Map.of(ENABLE, "true"));
            node.api()
                    .post("/topics/t/records", "{\"records\":[{\"value\":1}]}")
                    .orFail();
            await(node, "/remoteBytes", "[1-9]\\d*");
            assertThat(
                    await(node, "/unknownPrefixes/0", ".+")
                            .path("unknownPrefixes")
                            .toString(),
                    is("[\"" + own + "/stray/\",\"other/\"]"));
        }
    }

    @Test
    void aStoreThatTakesNoBackupsIsFailing(@TempDir Path store) throws IOException {
        NodeOptions options = NodeOptions.fresh("no-backups")
                .withProperty("jofka.tier.url", store.toUri().toString())
                .withProperty("jofka.tier.delete-delay", "1s");
        try (TestNode node = TestNode.start(options)) {
            Path backups = store.resolve(await(node, "/nodes/0/state", "ready")
                            .path("generation")
                            .asText())
                    .resolve("backups");
            Await.until(DEADLINE, "a file is in the place of the folder", () -> replaceWithFile(backups));
            await(node, "/nodes/0/problem", ".*a restore may be outdated.*");
            Files.delete(backups);
            await(node, "/nodes/0/state", "ready");
        }
    }

    private static boolean replaceWithFile(Path folder) {
        try {
            Files.move(folder, folder.resolveSibling(UUID.randomUUID().toString()));
            Files.createFile(folder);
            return true;
        } catch (IOException notYetOrCreatedAgain) {
            return false;
        }
    }

    private static Map<String, String> awsSettingsThatWouldFail() throws IOException {
        String profile = Files.writeString(Folders.target().resolve("aws-profile"), "[not a profile")
                .toString();
        return Map.of(
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_CONFIG_FILE",
                profile,
                "AWS_SHARED_CREDENTIALS_FILE",
                profile,
                "AWS_ACCESS_KEY_ID",
                "other",
                "AWS_SECRET_ACCESS_KEY",
                "other",
                "AWS_ENDPOINT_URL",
                "not a URL",
                "AWS_USE_FIPS_ENDPOINT",
                "true",
                "AWS_DEFAULTS_MODE",
                "wrong");
    }

    private static void uploadsOnceTheStoreIsUp(S3Server server, NodeProcess node) throws Exception {
        node.api().createTopic("tiered", 1, Map.of(ENABLE, "true"));
        node.api()
                .post("/topics/tiered/records", "{\"records\":[{\"value\":\"kept for long\"}]}")
                .orFail();
        await(node, "/nodes/0/problem", ".*jofka.tier.endpoint");
        JsonNode down = await(node, "/nodes/0/pendingBytes", "[1-9]\\d*");
        assertThat(down.path("waitingTopics").toString(), is("[\"earlier\"]"));
        assertThat(node.api().get("//metrics").text(), containsString("jofka_tier_store_failing 1"));
        server.heal();
        server.failing(0.2);
        await(node, "/remoteBytes", down.at("/nodes/0/pendingBytes").asText());
        server.heal();
        await(node, "/nodes/0/state", "ready");
        assertThat(server.keys(), everyItem(startsWith(down.path("generation").asText() + "/")));
        String object = server.keys().stream()
                .filter(key -> key.endsWith(".data"))
                .findFirst()
                .orElseThrow();
        assertThat(new String(server.read(object), StandardCharsets.ISO_8859_1), containsString("kept for long"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            var configs = admin.describeConfigs(List.of(broker))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
            assertThat(configs.get("remote.log.storage.system.enable").value(), is("true"));
            assertThat(configs.toString(), not(containsString(S3Server.SECRET_KEY)));
        }
    }
}
