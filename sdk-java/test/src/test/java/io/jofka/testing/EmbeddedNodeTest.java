package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class EmbeddedNodeTest {
    @Test
    void servesThePagesOfAProcess() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start()) {
            for (String path : List.of("/", "/health/ready", "/metrics", "/openapi", "/openapi/ui", "/api/v1/topics")) {
                assertThat(path, Http.get(node, path).statusCode(), is(200));
            }
        }
    }

    @Test
    void startsAgainOnAGivenFolder(@TempDir Path data) throws Exception {
        Map<String, String> settings = Map.of("jofka.data-dir", data.toString());
        EmbeddedNode first = EmbeddedNode.start(settings);
        try (first) {
            assertThat(Http.post(first, "/api/v1/topics", "{\"name\":\"kept\"}").statusCode(), is(201));
            assertThat(first.isRunning(), is(true));
        }
        assertThat(first.isRunning(), is(false));
        try (EmbeddedNode second = EmbeddedNode.start(settings)) {
            first.close();
            assertThat(Http.get(second, "/api/v1/topics/kept").statusCode(), is(200));
        }
    }

    @Test
    void explainsAWrongSetting() {
        assertThat(rejection(Map.of("jofka.kafka.prot", "1")), containsString("did you mean jofka.kafka.port?"));
    }

    @Test
    void releasesItsFolderIfAPortIsTaken(@TempDir Path data) throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            assertThat(
                    rejection(Map.of("jofka.data-dir", data.toString(), "server.port", port)),
                    containsString("REST port " + port + " is already in use"));
            assertThat(
                    rejection(Map.of("jofka.data-dir", data.toString(), "jofka.kafka.port", port)),
                    containsString("Set jofka.kafka.port"));
        }
        try (EmbeddedNode node = EmbeddedNode.start(Map.of("jofka.data-dir", data.toString()))) {
            assertThat(Http.get(node, "/health/ready").statusCode(), is(200));
        }
    }

    @Test
    void refusesTheFolderOfARunningNode(@TempDir Path data) throws Exception {
        Map<String, String> settings = Map.of("jofka.data-dir", data.toString());
        try (EmbeddedNode node = EmbeddedNode.start(settings)) {
            assertThat(rejection(settings), containsString("in use"));
            assertThat(Http.post(node, "/api/v1/topics", "{\"name\":\"t\"}").statusCode(), is(201));
        }
    }

    private static String rejection(Map<String, String> settings) {
        return String.valueOf(assertThrows(IllegalStateException.class, () -> EmbeddedNode.start(settings))
                .getMessage());
    }
}
