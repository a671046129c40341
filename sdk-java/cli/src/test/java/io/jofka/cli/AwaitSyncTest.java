package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that has lost its quorum still lists the replicas that were in sync before. */
class AwaitSyncTest {
    private static final String TOPICS = """
        {"items":[{"name":"t","id":"00000000-0000-0007-0000-000000000007","internal":false,"partitions":1,
         "replicationFactor":3,"underReplicatedPartitions":0,"offlinePartitions":0,"configs":{},"createdIndex":1,
         "changedIndex":1}]}""";

    @ParameterizedTest
    @CsvSource({"1, DONE, All replicas are in sync", "null, TIMED_OUT, No controller confirms"})
    void onlyAControllerConfirmsThatAllAreInSync(String controller, ExitCode expected, String text) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = (exchange.getRequestURI().getPath().endsWith("/topics")
                                ? TOPICS
                                : "{\"items\":[],\"total\":0,\"clusterId\":\"c\",\"controller\":" + controller + "}")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            int exit = new Main(InputStream.nullInputStream(), out, out)
                    .run(
                            "node",
                            "await-sync",
                            "--within=1",
                            "--server=http://127.0.0.1:" + server.getAddress().getPort());
            assertThat(bytes.toString(StandardCharsets.UTF_8), containsString(text));
            assertThat(exit, is(expected.number()));
        } finally {
            server.stop(0);
        }
    }
}
