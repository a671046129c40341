package io.jofka.tests.queues;

import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.harness.NodeOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;

/** A webhook on loopback. */
public final class Receiver implements AutoCloseable {
    /** @param headers by their names in lower case */
    public record Post(Map<String, String> headers, String body) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** @param status answers a request; 302, 409 and 503 get the headers that belong to them */
    public Receiver(ToIntFunction<Post> status) throws IOException {
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                Map<String, String> headers = new HashMap<>();
                exchange.getRequestHeaders()
                        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
                int code = status.applyAsInt(new Post(
                        headers, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
                if (code == 302) {
                    exchange.getResponseHeaders().add("Location", "/hooks/elsewhere");
                } else if (code == 503 || code == 409) {
                    exchange.getResponseHeaders().add("Retry-After", "7200");
                }
                byte[] body = (code >= 500 ? "Failure " + code + "\n  of the receiver\n" : "")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(code, body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    /** Lets a node push to receivers. */
    public static NodeOptions allowed(NodeOptions options) {
        return options.withProperty("jofka.push.allow", "http://127.0.0.1:*/hooks")
                .withProperty("jofka.push.networks", "127.0.0.1/32");
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/hooks/jobs";
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
