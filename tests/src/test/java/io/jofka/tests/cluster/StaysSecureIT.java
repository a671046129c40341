package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that has required logins keeps doing so. */
class StaysSecureIT {
    private static final String PASSWORD = "a long password";

    private static NodeOptions node(int id, int controllerPort) {
        return NodeOptions.fresh("stays-secure-" + id)
                .withLongSessions()
                .withProperty("server.node-id", Integer.toString(id))
                .withProperty("jofka.cluster.id", "secure")
                .withProperty("jofka.peer.port", Integer.toString(id == 1 ? controllerPort : Ports.pair()))
                .withProperty("server.cluster.peers", "1@127.0.0.1:" + controllerPort);
    }

    private static Rest.Answer turnOff(TestNode node, String user) {
        String login = Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return node.api()
                .send(
                        "PATCH",
                        "/nodes/default/configs",
                        HttpRequest.BodyPublishers.ofString("{\"configs\":{\"security.required\":\"off\"}}"),
                        Map.of("Content-Type", "application/json", "Authorization", "Basic " + login));
    }

    private static void assertDoesNotStart(NodeOptions options) {
        assertThat(
                assertThrows(RuntimeException.class, () -> TestNode.start(options))
                        .getMessage(),
                containsString(
                        "The cluster is secure, but this node lacks jofka.security.mode=enforce or authenticated"));
    }

    @Test
    void aClusterWithUsersGetsItsSuperUserWhileItIsBeingSecured(@TempDir Path scratch) throws IOException {
        Path users = Files.writeString(scratch.resolve("users"), "admin:%1$s\ngone:%1$s\n".formatted(PASSWORD));
        NodeOptions open = NodeOptions.fresh("being-secured").withData(scratch.resolve("data"));
        TestNode first = TestNode.start(open);
        first.api().put("/users/app", "{}").orFail();
        first.stop();

        try (TestNode observing = TestNode.start(open.withProperty("jofka.security.mode", "observe")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()))) {
            assertThat(observing.api().get("/users").json().findValuesAsText("name"), is(List.of("admin", "app")));
            turnOff(observing, "admin").orFail();
        }
    }

    @Test
    void aNewClusterDoesNotGetARetiredPassword(@TempDir Path scratch) throws IOException {
        Path users = Files.writeString(scratch.resolve("users"), "admin:the retired password\n");
        Files.writeString(scratch.resolve("admin.password"), PASSWORD + "\n");
        NodeOptions options = NodeOptions.fresh("retired")
                .withData(scratch.resolve("data"))
                .withProperty("jofka.security.bootstrap-file", users.toString());

        assertThat(
                assertThrows(RuntimeException.class, () -> TestNode.start(options))
                        .getMessage(),
                containsString("has another password for admin"));
    }

    @Test
    void noNodeStartsWithoutLoginsUntilASuperUserAllowsIt(@TempDir Path scratch) throws IOException {
        Path users = Files.writeString(scratch.resolve("users"), "admin:%1$s\nann:%1$s\n".formatted(PASSWORD));
        int port = Ports.pair();
        NodeOptions open = node(1, port).withData(scratch.resolve("1"));
        NodeOptions secure = open.withProperty("jofka.security.mode", "authenticated")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString());
        TestNode.start(secure).stop();

        assertDoesNotStart(open);
        Files.delete(open.data().resolve("log/metadata.copy"));
        assertDoesNotStart(open);
        try (TestNode first = TestNode.start(secure)) {
            assertDoesNotStart(node(2, port).withData(scratch.resolve("2")));
            assertThat(turnOff(first, "ann").status(), is(403));
            turnOff(first, "admin").orFail();
            first.stop();

            try (TestNode opened = TestNode.start(open)) {
                assertThat(opened.api().get("/topics").status(), is(200));
            }
        }
    }
}
