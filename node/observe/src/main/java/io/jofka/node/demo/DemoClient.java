package io.jofka.node.demo;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Calls the node over HTTP, like any client. Thread-safe; blocks. */
final class DemoClient implements AutoCloseable {
    private static final int CONNECT_SECONDS = 5;
    /** {@link Json} looks for its provider in all jars at each call. */
    private static final JsonReaderFactory JSON = Json.createReaderFactory(Map.of());

    private final URI node;
    private final HttpClient http;

    /** Authorization header of the requests; empty for none. */
    private final String authorization;

    /** @param tls for https; empty for the usual one */
    DemoClient(URI node, Optional<SSLContext> tls) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(CONNECT_SECONDS));
        tls.ifPresent(client::sslContext);
        this(node, client.build(), "");
    }

    private DemoClient(URI node, HttpClient http, String authorization) {
        this.node = node;
        this.http = http;
        this.authorization = authorization;
    }

    /** A client that calls as whoever has sent this header. Closing either closes both. */
    DemoClient withAuthorization(String newAuthorization) {
        return new DemoClient(node, http, newAuthorization);
    }

    /** An answer with its JSON object, which is empty if there is none. */
    record Response(int status, JsonObject body) {
        boolean isSuccess() {
            return status < 300;
        }

        /** Describes the problem in an error answer. */
        String problem() {
            return body.getString("title", "status " + status) + ": " + body.getString("detail", "");
        }

        String code() {
            return body.getString("code", "");
        }
    }

    /** @param body JSON; empty for none */
    Response call(String method, String path, String body, int timeoutMs) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(path))
                .timeout(Duration.ofMillis(timeoutMs))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        HttpResponse<InputStream> response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream in = response.body()) {
            byte[] bytes = in.readAllBytes();
            return new Response(response.statusCode(), bytes.length == 0 ? JsonValue.EMPTY_JSON_OBJECT : parse(bytes));
        }
    }

    private static JsonObject parse(byte[] bytes) throws IOException {
        try (JsonReader reader = JSON.createReader(new ByteArrayInputStream(bytes))) {
            return reader.readObject();
        } catch (jakarta.json.JsonException e) {
            throw new IOException("the response is not a JSON object", e);
        }
    }

    /** Aborts calls in progress. */
    @Override
    public void close() {
        http.shutdownNow();
    }
}
