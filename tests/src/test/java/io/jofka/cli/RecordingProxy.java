package io.jofka.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards REST requests to a node and notes what they ask for. Clients learn no other address. */
final class RecordingProxy implements AutoCloseable {
    /** Low byte of a batch's attributes, whose lowest three bits are the codec. */
    private static final int ATTRIBUTES = 22;

    private final Rest node;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<String> requests = new ConcurrentSkipListSet<>();

    RecordingProxy(Rest node) throws IOException {
        this.node = node;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The different requests since the last call. */
    List<String> take() {
        List<String> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String target = exchange.getRequestURI().toString();
            Map<String, String> headers = new HashMap<>();
            exchange.getRequestHeaders()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
            headers.keySet().removeAll(Set.of("host", "connection", "content-length", "transfer-encoding"));
            Rest.Answer answer =
                    new Rest.Answer(200, Map.of(), "{\"items\":[],\"total\":0}".getBytes(StandardCharsets.UTF_8));
            if (!exchange.getRequestURI().getPath().equals("/api/v1/nodes")) {
                answer =
                        node.send(exchange.getRequestMethod(), "/" + target, BodyPublishers.ofByteArray(body), headers);
                if (!target.matches(".*/(members|records/fetch|partitions\\?offsets=false).*")) {
                    requests.add(exchange.getRequestMethod() + " " + target + " "
                            + (target.contains("/batches") && body.length > 0
                                    ? "codec " + (body[ATTRIBUTES] & 7)
                                    : new String(body, StandardCharsets.UTF_8)));
                }
            }
            answer.headers().forEach((name, value) -> {
                if (!name.matches("(?i)connection|content-length|transfer-encoding")) {
                    exchange.getResponseHeaders().set(name, value);
                }
            });
            exchange.sendResponseHeaders(answer.status(), answer.body().length == 0 ? -1 : answer.body().length);
            exchange.getResponseBody().write(answer.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
