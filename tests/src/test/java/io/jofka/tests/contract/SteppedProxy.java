package io.jofka.tests.contract;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Holds each request of a program until the test serves it, so that a fault comes at a chosen point of the protocol. */
final class SteppedProxy implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    private final Queue<HttpExchange> waiting = new ConcurrentLinkedQueue<>();
    private final HttpServer server;
    private final Rest node;
    private final Supplier<String> log;

    /** @param log what the program has reported, for the message if it sends no request */
    SteppedProxy(int port, Rest node, Supplier<String> log) throws IOException {
        this.node = node;
        this.log = log;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", waiting::add);
        server.start();
    }

    HttpExchange next() {
        Await.until(DEADLINE, () -> "a request; " + log.get(), () -> !waiting.isEmpty());
        return waiting.remove();
    }

    /** The node's response, which the program does not get yet. */
    Rest.Answer forward(HttpExchange request) throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (String name : List.of("Accept", "Content-Type", "Idempotency-Key")) {
            request.getRequestHeaders().getOrDefault(name, List.of()).forEach(value -> headers.put(name, value));
        }
        byte[] body = request.getRequestBody().readAllBytes();
        return node.send(
                request.getRequestMethod(), "/" + request.getRequestURI(), BodyPublishers.ofByteArray(body), headers);
    }

    /** Serves the next request, and returns the node's response. */
    Rest.Answer serve() throws IOException {
        return serve(next());
    }

    Rest.Answer serve(HttpExchange request) throws IOException {
        Rest.Answer answer = forward(request);
        respond(request, answer.status(), answer.text());
        return answer;
    }

    /** Serves requests until the program has ended. */
    void serveAll(Process program) throws IOException {
        while (true) {
            Await.until(
                    DEADLINE,
                    () -> "a request or the end; " + log.get(),
                    () -> !waiting.isEmpty() || !program.isAlive());
            if (waiting.isEmpty()) {
                return;
            }
            serve();
        }
    }

    static void respond(HttpExchange request, int status, String json) throws IOException {
        try (request) {
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            request.getResponseHeaders()
                    .set("Content-Type", status < 400 ? "application/json" : "application/problem+json");
            request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            request.getResponseBody().write(body);
        }
    }

    /** Breaks all connections, and refuses new ones. */
    @Override
    public void close() {
        server.stop(0);
    }
}
