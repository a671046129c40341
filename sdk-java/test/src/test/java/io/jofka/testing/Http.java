package io.jofka.testing;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** Single requests to a node, each of which leaves no connection or thread. */
final class Http {
    private Http() {}

    static HttpResponse<String> get(EmbeddedNode node, String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(node.restUri().resolve(path)));
    }

    static HttpResponse<String> post(EmbeddedNode node, String path, String json)
            throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(node.restUri().resolve(path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }
}
