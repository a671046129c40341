package io.jofka.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** A short run without a cluster, which the launcher uses to create the JVM's ahead-of-time cache. */
final class Training {
    private static final String TOPICS = """
        {"items":[{"name":"orders","id":"6f2f3d0e-8f0b-4c8e-9c39-0d7b3c1b2a11","internal":false,"partitions":6,
        "replicationFactor":1,"underReplicatedPartitions":0,"offlinePartitions":0,"configs":{"a":"b"},
        "createdIndex":41,"changedIndex":44}],"total":1}
        """;

    private Training() {}

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", Training::respond);
        server.start();
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        run("topic", "list", "--server", address);
        run("topic", "list", "-o", "json", "--server", address);
        run("topic", "--help");
        run("nonsense");
        server.stop(0);
    }

    private static void run(String... arguments) {
        new Main(
                        new ByteArrayInputStream(new byte[0]),
                        new PrintStream(System.out, false, StandardCharsets.UTF_8),
                        System.err)
                .run(arguments);
    }

    private static void respond(HttpExchange exchange) throws IOException {
        byte[] body = TOPICS.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
