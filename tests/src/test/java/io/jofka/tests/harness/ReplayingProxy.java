package io.jofka.tests.harness;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards REST requests to any node of a cluster. It keeps some requests of transactions, with or without an answer, and
 * delivers them again later. Clients learn no other address.
 */
public final class ReplayingProxy implements AutoCloseable {
    private static final Set<String> OWN_HEADERS =
            Set.of("host", "connection", "content-length", "transfer-encoding", "upgrade", "expect");

    private record Request(String method, URI target, Headers headers, ByteBuffer body) {}

    private final List<URI> nodes;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Request> kept = new CopyOnWriteArrayList<>();
    private final Random random = new Random(1);
    private final AtomicInteger replayed = new AtomicInteger();

    public ReplayingProxy(List<URI> nodes) throws IOException {
        this.nodes = nodes;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** How many requests were delivered late or again. */
    public int replayed() {
        return replayed.get();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Request request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI(),
                    exchange.getRequestHeaders(),
                    ByteBuffer.wrap(exchange.getRequestBody().readAllBytes()));
            String path = request.target().getPath();
            if (path.equals("/api/v1/nodes")) {
                answer(exchange, 200, "{\"items\":[],\"total\":0}".getBytes(StandardCharsets.UTF_8));
                return;
            }
            if (request.method().equals("POST")
                    && (path.contains("/transactions/") || request.headers().containsKey("Jofka-Transaction"))) {
                if (!kept.isEmpty() && random.nextInt(3) == 0) {
                    replayed.incrementAndGet();
                    forward(kept.get(Math.max(0, kept.size() - 1 - random.nextInt(4))));
                }
                if (random.nextInt(4) == 0) {
                    kept.add(request);
                    if (random.nextBoolean()) {
                        return;
                    }
                }
            }
            HttpResponse<byte[]> response = forward(request);
            response.headers().map().forEach((name, values) -> {
                if (!OWN_HEADERS.contains(name)) {
                    exchange.getResponseHeaders().put(name, values);
                }
            });
            answer(exchange, response.statusCode(), response.body());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private HttpResponse<byte[]> forward(Request request) throws IOException, InterruptedException {
        int first = random.nextInt(nodes.size());
        for (int i = 0; ; i++) {
            HttpRequest.Builder builder = HttpRequest.newBuilder(
                            nodes.get((first + i) % nodes.size()).resolve(request.target()))
                    .method(
                            request.method(),
                            BodyPublishers.ofByteArray(request.body().array()));
            request.headers().forEach((name, values) -> {
                if (!OWN_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                    builder.header(name, values.getFirst());
                }
            });
            try {
                return client.send(builder.build(), BodyHandlers.ofByteArray());
            } catch (ConnectException e) {
                if (i == nodes.size()) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        client.shutdownNow();
    }
}
