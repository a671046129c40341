package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients on the machine of a node: those that take {@code localhost} for ::1, and those that hang up. */
class LoopbackIT {
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");

    /** On a machine without IPv6, the node must work as if it knew nothing of it. */
    private static String secondLoopback() throws IOException {
        return NetworkInterface.getByInetAddress(IPV6) == null ? "127.0.0.1" : "[::1]";
    }

    @Test
    void bothPortsServeBothAddressesAsOne(@TempDir Path scratch)
            throws IOException, ExecutionException, InterruptedException {
        Path users = Files.writeString(scratch.resolve("users"), "admin:a long password");
        NodeOptions options = NodeOptions.fresh("loopback")
                .withProperty("jofka.security.mode", "observe")
                .withProperty("jofka.security.bootstrap-file", users.toString());
        try (TestNode node = TestNode.start(options);
                Admin admin = Admin.create(Map.of("bootstrap.servers", secondLoopback() + ":" + options.kafkaPort()))) {
            Rest api = new Rest(URI.create("http://" + secondLoopback() + ":" + options.restPort()));

            api.get("//health/ready").orFail();
            api.createTopic("orders", 1, Map.of());
            assertThat(List.copyOf(admin.listTopics().names().get()), is(List.of("orders")));

            String denials = node.api().get("/denials").orFail().text();
            assertThat(denials, containsString("127.0.0.1"));
            assertThat(denials, not(containsString("0:0:0:1")));
        }
    }

    @Test
    @Tag("extended")
    void aNodeStartsAlthoughAnotherProgramHasItsPortOnTheSecondAddress() throws IOException {
        assumeTrue(secondLoopback().equals("[::1]"), "the machine has no IPv6");
        NodeOptions options = NodeOptions.fresh("taken");
        try (ServerSocket _ = new ServerSocket(options.restPort(), 1, IPV6);
                TestNode node = TestNode.start(options)) {
            node.api().get("/topics").orFail();

            assertThat(
                    Files.readString(node.logFile()), containsString("Cannot listen on [::1]:" + options.restPort()));
        }
    }

    @Test
    void aClientThatHangsUpIsNoError() throws IOException {
        try (TestNode node = TestNode.start("hang-up")) {
            node.api().createTopic("wide", 100, Map.of());
            for (String request : List.of(
                    "GET /api/v1/topics/wide/partitions HTTP/1.1\r\nHost: localhost\r\n\r\n",
                    "POST /api/v1/topics HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 99\r\n\r\n{")) {
                for (int attempt = 0; attempt < 10; attempt++) {
                    try (Socket socket =
                            new Socket(node.rest().getHost(), node.rest().getPort())) {
                        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                    }
                    node.api().get("/topics/wide/partitions").orFail();
                }
            }
            node.stop();

            assertThat(Files.readString(node.logFile()), not(containsString("SEVERE")));
        }
    }
}
