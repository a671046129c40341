package io.jofka.tests.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Produce requests of v3 that stay open. */
@SuppressWarnings("NullAway.Init")
class ProxyStreamsIT {
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("proxy-streams").withProperty("jofka.rest.read-timeout", "5m"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private record OpenStream(Socket socket, BufferedReader in) implements AutoCloseable {
        static OpenStream to(String topic) throws IOException {
            String cluster = node.api()
                    .get("//v3/clusters")
                    .json()
                    .findValue("cluster_id")
                    .asText();
            Socket socket = new Socket(node.rest().getHost(), node.rest().getPort());
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("POST /v3/clusters/" + cluster + "/topics/" + topic
                                    + "/records HTTP/1.1\r\nHost: localhost\r\n"
                                    + "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n")
                            .getBytes(UTF_8));
            return new OpenStream(socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
        }

        /** Returns the next result. */
        String send(String text) throws IOException {
            socket.getOutputStream()
                    .write((Integer.toHexString(text.length()) + "\r\n" + ProxyClient.json(text) + "\r\n")
                            .getBytes(UTF_8));
            return in.lines().filter(line -> line.startsWith("{")).findFirst().orElseThrow();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void aStreamAnswersEachRecordAndUsesNewPartitions() throws IOException {
        node.api().createTopic("duplex", 1, Map.of());
        try (OpenStream stream = OpenStream.to("duplex")) {
            for (int offset = 0; offset < 3; offset++) {
                assertThat(stream.send("{}"), containsString("\"offset\":" + offset + ","));
            }
            node.api().patch("/topics/duplex", "{\"partitions\":6}").orFail();
            // murmur2 puts this key into partition 4 of 6
            assertThat(stream.send("{'key':{'type':'STRING','data':'a'}}"), containsString("\"partition_id\":4,"));
            assertThat(stream.send("{'partition_id':5}"), containsString("\"partition_id\":5,"));
        }
    }

    @Test
    void manyStreamsCanBeOpen() throws IOException {
        node.api().createTopic("devices", 1, Map.of());
        List<OpenStream> streams = new ArrayList<>();
        try {
            for (int offset = 0; offset < 100; offset++) {
                streams.add(OpenStream.to("devices"));
                assertThat(streams.getLast().send("{}"), containsString("\"offset\":" + offset + ","));
            }
        } finally {
            for (OpenStream stream : streams) {
                stream.close();
            }
        }
    }

    @Test
    void aRecordWithoutItsEndIsReportedWhileTheStreamIsOpen() throws IOException {
        node.api().createTopic("cut", 1, Map.of());
        try (OpenStream stream = OpenStream.to("cut")) {
            assertThat(
                    stream.send("{'value':{'type':'JSON','data':1}{}"), containsString("Nothing after it is stored"));
        }
        try (OpenStream stream = OpenStream.to("cut")) {
            assertThat(
                    stream.send("{'value':{'data':'" + "x".repeat((4 << 20) + 1)),
                    containsString("longer than the limit"));
        }
    }
}
