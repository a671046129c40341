package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.helidon.webserver.WebServer;
import io.jofka.node.common.SecureRandomSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class StartingFilterTest {
    private final CountDownLatch started = new CountDownLatch(1);
    private final ProblemWriter problems = new ProblemWriter(1, new RequestIds(new SecureRandomSource()));

    private static WebServer serve(StartingFilter filter) {
        return WebServer.builder()
                .host("127.0.0.1")
                .port(0)
                .routing(routing -> routing.addFilter(filter)
                        .get("/api/v1/topics", (request, response) -> response.send("topics"))
                        .get("/health/live", (request, response) -> response.send("live")))
                .build()
                .start();
    }

    private static HttpRequest eventSource(WebServer server) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/api/v1/topics"))
                .header("Accept", "text/event-stream")
                .build();
    }

    /** A browser reconnects after a broken connection, but never after a status other than 200. */
    @Test
    void anEventSourceThatHasWaitedTooLongGetsNoStatus() {
        WebServer server = serve(new StartingFilter(started, problems, Duration.ofMillis(50)));
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThrows(
                    IOException.class, () -> client.send(eventSource(server), HttpResponse.BodyHandlers.ofString()));
        } finally {
            server.stop();
        }
    }

    @Test
    void theApiRefusesUntilTheNodeHasStarted() throws IOException, InterruptedException {
        WebServer server = serve(new StartingFilter(started, problems));
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> early = get(client, server.port(), "/api/v1/topics");
            assertThat(early.statusCode(), is(503));
            assertThat(early.headers().firstValue("Retry-After").orElse(""), is("1"));
            assertThat(early.body(), containsString("\"code\":\"STARTING\""));
            assertThat(get(client, server.port(), "/health/live").body(), is("live"));
            CompletableFuture<HttpResponse<String>> source =
                    client.sendAsync(eventSource(server), HttpResponse.BodyHandlers.ofString());
            assertThat(get(client, server.port(), "/api/v1/topics").statusCode(), is(503));
            assertThat(source.isDone(), is(false));
            started.countDown();
            assertThat(source.join().body(), is("topics"));
            assertThat(get(client, server.port(), "/api/v1/topics").body(), is("topics"));
        } finally {
            server.stop();
        }
    }

    private static HttpResponse<String> get(HttpClient client, int port, String path)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
