package io.jofka.node.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class HealthProbeTest {
    @Test
    void aResponseIsCompleteWhileItsConnectionIsOpen() throws Exception {
        String sent = "HTTP/1.1 503 Unavailable\r\n\r\n{\"checks\":[{\"name\":\"a\"},{\"name\":\"b\"}]}";
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var response = threads.submit(() -> HealthProbe.get(
                    server.getInetAddress().getHostAddress(), server.getLocalPort(), false, "ready", 60_000));
            try (Socket client = server.accept()) {
                client.getOutputStream().write(sent.getBytes(UTF_8));
                assertThat(response.get(), is(sent));
            }
        }
    }
}
