package io.jofka.tests.schemas;

import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** An HTTP server on loopback that answers as a test tells it to. */
final class ScriptedServer implements AutoCloseable {
    private final HttpServer server;

    /** @param target path and query */
    record Request(String method, String target, String authorization, String accept, byte[] body) {
        Rest.Answer forward(TestNode node) {
            return node.api()
                    .send(
                            method,
                            "/" + target,
                            BodyPublishers.ofByteArray(body),
                            body.length == 0
                                    ? Map.of("Accept", accept)
                                    : Map.of("Accept", accept, "Content-Type", "application/json"));
        }
    }

    ScriptedServer(Function<Request, Rest.Answer> script) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Rest.Answer answer = script.apply(new Request(
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().toString(),
                        Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), ""),
                        Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Accept"), "*/*"),
                        exchange.getRequestBody().readAllBytes()));
                exchange.getResponseHeaders()
                        .set("Content-Type", answer.status() < 400 ? "application/json" : "application/problem+json");
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(answer.status(), answer.body().length);
                exchange.getResponseBody().write(answer.body());
            }
        });
        server.start();
    }

    /** Single quotes stand for double ones. */
    static Rest.Answer answer(int status, String json) {
        return new Rest.Answer(status, Map.of(), json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
