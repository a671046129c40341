package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that has lost its quorum still lists the nodes that were online, and the replicas that were in sync. */
class LostQuorumTest {
    private static final String TOPICS = """
        {"items":[{"name":"t","id":"00000000-0000-0007-0000-000000000007","internal":false,"partitions":1,
         "replicationFactor":3,"underReplicatedPartitions":0,"offlinePartitions":0,"configs":{},"createdIndex":1,
         "changedIndex":1}]}""";

    private static final String NODES = """
        {"items":[{"id":1,"incarnation":"00000000-0000-0007-0000-000000000007","roles":["broker"],"fenced":false,
         "draining":false,"decommissioning":false,"rack":"","endpoints":[],"leaders":1,"replicas":1}],
         "total":1,"clusterId":"c","controller":ACTIVE}""";

    @ParameterizedTest
    @CsvSource({"1, DONE, All replicas are in sync", "null, TIMED_OUT, No controller confirms"})
    void onlyAControllerConfirmsThatAllAreInSync(String controller, ExitCode expected, String text) throws IOException {
        assertThat(run(controller, "node await-sync --within=1", expected), containsString(text));
    }

    @Test
    void onlyAControllerConfirmsThatANodeIsOnline() throws IOException {
        assertThat(run("1", "node list", ExitCode.DONE), containsString("online"));
        assertThat(
                run("null", "node list", ExitCode.DONE),
                allOf(not(containsString("online")), containsString("no controller answers")));
    }

    private static String run(String controller, String command, ExitCode expected) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean asksForTopics = exchange.getRequestURI().getPath().endsWith("/topics");
                byte[] body =
                        (asksForTopics ? TOPICS : NODES.replace("ACTIVE", controller)).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            String line = command + " --server=http://127.0.0.1:"
                    + server.getAddress().getPort();
            assertThat(new Main(InputStream.nullInputStream(), out, out).run(line.split(" ")), is(expected.number()));
            return bytes.toString(StandardCharsets.UTF_8);
        } finally {
            server.stop(0);
        }
    }
}
