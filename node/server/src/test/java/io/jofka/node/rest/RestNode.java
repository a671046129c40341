package io.jofka.node.rest;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.rest.resource.SessionResource;
import io.jofka.node.security.ExternalAuthentication;
import io.jofka.node.security.MemoryUsers;
import io.jofka.node.security.TestTokens;
import io.jofka.node.server.EmbeddedContainer;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import io.jofka.node.server.RestRoutes;
import io.jofka.node.server.TestPlatform;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The REST API of one node on a plain web server, over layers in memory. It has the features that are added in {@link #with}. */
@SuppressWarnings("NullAway.Init")
public class RestNode implements AutoCloseable {
    private final TestPlatform parts = new TestPlatform(FakeCluster.NODE);
    private final HttpClient client = HttpClient.newHttpClient();
    public final FakeCluster cluster = new FakeCluster();
    final MemoryLog log = new MemoryLog();
    public final MemoryUsers users = parts.users;
    public final Platform platform;
    public final Extensions extensions;
    WebServer server;

    /** @param login whether callers must log in */
    public RestNode(boolean login) {
        this(login, TestMetadata.unused(ClusterMetrics.class));
    }

    RestNode(boolean login, ClusterMetrics stats) {
        parts.needsLogin = login;
        parts.attestations = login ? TestTokens.PROVIDER.trusted() : ExternalAuthentication.NONE;
        parts.stats = stats;
        platform = parts.build(
                TestMetadata.of(FakeCluster.NODE, cluster, cluster, cluster, cluster, cluster.access),
                new PartitionServices(log, log, log, cluster),
                TestPlatform.producerIds(1_000));
        extensions = new Extensions(platform);
    }

    /** Adds features, and starts to listen. */
    public final RestNode with(List<Class<?>> beans, Consumer<RestNode> features) {
        features.accept(this);
        List<Class<?>> all = new ArrayList<>(beans);
        all.add(SessionResource.class);
        EmbeddedContainer container = new EmbeddedContainer(all, extensions);
        HttpRouting.Builder routing = HttpRouting.builder();
        new RestRoutes(
                        platform,
                        RestConfig.defaults(),
                        parts.problems,
                        parts.requestIds,
                        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))
                .register(routing, extensions, container.beans());
        WebServerConfig.Builder builder = parts.webServer(platform, routing).maxPayloadSize(4 << 20);
        container.addEndpoints(builder, routing);
        server = builder.build().start();
        return this;
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + server.port() + path);
    }

    /** {@code headers} are names and values in turn. */
    public HttpResponse<String> send(String method, String path, String body, String... headers) {
        HttpRequest.BodyPublisher publisher =
                body.isEmpty() ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path))
                .timeout(Duration.ofSeconds(20))
                .method(method, publisher);
        if (!body.isEmpty() && !List.of(headers).contains("Content-Type")) {
            request.header("Content-Type", "application/json");
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError(method + " " + path + " had no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    public HttpResponse<String> get(String path, String... headers) {
        return send("GET", path, "", headers);
    }

    public HttpResponse<String> post(String path, String body, String... headers) {
        return send("POST", path, body, headers);
    }

    @Override
    public void close() {
        client.close();
        server.stop();
    }
}
