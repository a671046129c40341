package io.jofka.node.records;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.helidon.http.Status;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.Clock;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.records.idempotency.IdempotencyService;
import io.jofka.node.rest.ContractCheck;
import io.jofka.node.rest.MemoryLog;
import io.jofka.node.rest.OpenAccess;
import io.jofka.node.rest.data.DataService;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import io.jofka.node.server.TestPlatform;
import io.jofka.node.sim.AdvancingClock;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A real server on a free port with the data path over a log in memory. Every answer that it gives to its own calls is
 * held against the OpenAPI document.
 */
public class DataServer implements AutoCloseable {
    private static final ContractCheck CONTRACT = ContractCheck.SHARED;

    private final TestPlatform parts = new TestPlatform(1);
    public final MemoryImages images;
    public final MemoryLog log;
    public final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    public final MeterRegistry metrics = parts.registry;
    public final AdvancingClock clock;
    public final Platform platform;
    public final Extensions extensions;
    public final Records records;
    final IdempotencyService idempotency;
    private final WebServer server;

    public DataServer() {
        this(DataLimits.defaults());
    }

    public DataServer(DataLimits limits) {
        this(limits, new MemoryImages(), new MemoryLog(), IdempotencyConfig.defaults());
    }

    /** A node that has this clock instead of the system's. */
    public DataServer(Clock clock) {
        this(DataLimits.defaults(), new MemoryImages(), new MemoryLog(), IdempotencyConfig.defaults(), clock);
    }

    /** Another node of the same cluster. */
    public DataServer(DataServer other) {
        this(DataLimits.defaults(), other.images, other.log, IdempotencyConfig.defaults(), other.clock);
    }

    /** A node after a restart, or another one: it shares the log and the metadata, and nothing else. */
    DataServer(DataLimits limits, MemoryImages images, MemoryLog log, IdempotencyConfig keys) {
        this(limits, images, log, keys, new SystemClock());
    }

    private DataServer(DataLimits limits, MemoryImages images, MemoryLog log, IdempotencyConfig keys, Clock source) {
        this.clock = new AdvancingClock(source);
        this.images = images;
        this.log = log;
        parts.clock = clock;
        parts.limits = limits;
        platform = parts.build(
                TestMetadata.of(1, images, new MemoryTopicAdmin(images)),
                new PartitionServices(log, log, log, log),
                TestPlatform.producerIds(System.nanoTime() & 0xffff_ffffL));
        extensions = new Extensions(platform);
        records = new Records(platform, extensions, keys, () -> 0, Path.of(System.getProperty("java.io.tmpdir")));
        idempotency = records.idempotency();
        HttpRouting.Builder routing = HttpRouting.builder()
                .addFilter(OpenAccess.filter())
                .register("/api/v1", new DataService(platform.data(), extensions.routes()))
                .any("/api/v1/elsewhere", (req, res) -> res.send("elsewhere"))
                .error(
                        io.helidon.http.NotFoundException.class,
                        (req, res, e) -> res.status(Status.NOT_FOUND_404).send());
        server = parts.webServer(platform, routing).build().start();
    }

    public int port() {
        return server.port();
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port() + path);
    }

    public TopicPartition partition(String topic, int partition) {
        return new TopicPartition(images.current().topic(topic).orElseThrow().id(), partition);
    }

    public void topic(String name, int partitions) {
        images.topic(name, partitions, Map.of());
    }

    /** A bare connection on which the request head has been sent. */
    public Socket connect(String... head) {
        try {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
            socket.setSoTimeout(60_000);
            String text = String.join("\r\n", head) + "\r\nHost: x\r\n\r\n";
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public HttpResponse<String> post(String path, String body, String... headers) {
        return send(
                HttpRequest.newBuilder(uri("/api/v1" + path)).POST(HttpRequest.BodyPublishers.ofString(body)), headers);
    }

    public HttpResponse<String> post(String path, byte[] body, String... headers) {
        return send(
                HttpRequest.newBuilder(uri("/api/v1" + path)).POST(HttpRequest.BodyPublishers.ofByteArray(body)),
                headers);
    }

    public HttpResponse<String> put(String path, String body, String... headers) {
        return send(
                HttpRequest.newBuilder(uri("/api/v1" + path)).PUT(HttpRequest.BodyPublishers.ofString(body)), headers);
    }

    public HttpResponse<String> delete(String path) {
        return send(HttpRequest.newBuilder(uri("/api/v1" + path)).DELETE());
    }

    public HttpResponse<String> get(String path, String... headers) {
        return send(HttpRequest.newBuilder(uri("/api/v1" + path)).GET(), headers);
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String... headers) {
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            HttpRequest wanted = request.timeout(Duration.ofSeconds(20)).build();
            HttpResponse<String> response = client.send(wanted, HttpResponse.BodyHandlers.ofString());
            check(wanted, response);
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void check(HttpRequest request, HttpResponse<String> response) {
        String address = request.uri().getRawPath();
        boolean ours = CONTRACT.contract()
                        .match(request.method(), address)
                        .operation()
                        .isPresent()
                && !response.headers().firstValue("content-type").orElse("").isEmpty();
        if (ours) {
            assertThat(response.body(), CONTRACT.faults(request.method(), address, response), empty());
        }
    }

    @Override
    public void close() {
        platform.data().streams().close();

        server.stop();
    }
}
